package link

import (
	"encoding/json"
	"errors"
	"io"
	"net"

	"paxon/process"
	"paxon/wire"
)

// introductionVersion is the version in the header of an Introduction.
const introductionVersion = 4

// maxRefusal bounds the reason in an Introduction, in bytes.
const maxRefusal = 1024

// Introduction is what one process of a pair tells the other one, as JSON, before they talk. Builds may add
// fields; each build ignores those that it does not know.
type Introduction struct {
	// Members are the processes of the sender's cluster, as text to compare. It is empty if they may change.
	Members string `json:"members,omitempty"`
	// Disks names the set of shared disks that the sender uses, empty if it uses none.
	Disks string `json:"disks,omitempty"`
	// Lot is random text that names this start of the sender.
	Lot string `json:"lot,omitempty"`
	// Seen is the last start of the receiver that the sender has talked to.
	Seen Start `json:"seen"`
	// Stable is how far the receiver has delivered durably, which is all below that instance. It is what the
	// receiver has told the sender since the sender's last start.
	Stable uint64 `json:"stable,omitempty"`
	// Refusal is why the sender refuses the receiver, empty if it does not.
	Refusal string `json:"refusal,omitempty"`
}

// Start is one start of a process.
type Start struct {
	Incarnation process.Incarnation `json:"incarnation,omitempty"`
	// Lot is random text drawn at that start: the same incarnation on a copy of the directory has another
	// one. It is empty if the build draws none.
	Lot string `json:"lot,omitempty"`
}

// write writes the introduction in one call.
func (i Introduction) write(w io.Writer) error {
	i.Refusal = i.Refusal[:min(len(i.Refusal), maxRefusal)]
	body, err := json.Marshal(i)
	if err != nil {
		return err
	}
	return writeVersion(w, introductionVersion, body)
}

// readReply reads the dialer's reply to an answer or an Introduction. That is an agreement or, if may is
// true, perhaps an Introduction.
func readReply(r io.Reader, c *wire.Codec, may bool) (i Introduction, introduced bool, err error) {
	versions := []byte{version}
	if may {
		versions = append(versions, introductionVersion)
	}
	came, body, err := readVersion(r, versions...)
	if err != nil {
		return i, false, err
	}
	if came == version {
		_, err := decodeGreeting[agreement](body, c)
		return i, false, err
	}
	i, err = decodeIntroduction(body)
	return i, true, err
}

func decodeIntroduction(body []byte) (Introduction, error) {
	var i Introduction
	if err := json.Unmarshal(body, &i); err != nil {
		return i, &GreetingError{Came: err.Error(), Expected: "an introduction as JSON", Err: err}
	}
	return i, nil
}

// attend is the acceptor's side after its answer: introductions, if the dialer's build has them, and an
// agreement. It returns the dialer's lot. The error is that of welcome.
func (l *Links) attend(conn net.Conn, from process.ID) (lot string, err error) {
	came, introduced, err := readReply(conn, l.greetings, l.config.Introduce != nil)
	if err == nil && introduced {
		if err := l.config.Judge(from, came); err != nil {
			_ = Introduction{Refusal: err.Error()}.write(conn) // If it is lost, the dialer sees the end.
			return "", &refusal{err.Error()}
		}
		if err := l.config.Introduce(from).write(conn); err != nil {
			return "", err
		}
		var last Introduction
		if last, introduced, err = readReply(conn, l.greetings, true); introduced && err == nil {
			return "", &RefusedError{Peer: from, Address: conn.RemoteAddr().String(), Reason: last.Refusal}
		}
	}
	if errors.Is(err, io.EOF) {
		err = &RefusedError{
			Peer: from, Address: conn.RemoteAddr().String(), Reason: "it has closed the connection",
		}
	}
	return came.Lot, err
}

// introduce is the dialer's side between the acceptor's answer and the agreement. It returns the acceptor's
// lot.
func (p *outgoing) introduce(conn net.Conn) (lot string, err error) {
	if err := p.links.config.Introduce(p.id).write(conn); err != nil {
		return "", err
	}
	_, body, err := readVersion(conn, introductionVersion)
	if err != nil {
		return "", err
	}
	came, err := decodeIntroduction(body)
	if err != nil {
		return "", err
	}
	if came.Refusal != "" {
		return "", &RefusedError{Peer: p.id, Address: p.at(), Reason: came.Refusal}
	}
	if err := p.links.config.Judge(p.id, came); err != nil {
		_ = Introduction{Refusal: err.Error()}.write(conn) // If it is lost, the acceptor sees the end.
		return "", err
	}
	return came.Lot, nil
}

// meet tells the process that it and a peer have agreed to talk.
func (l *Links) meet(p process.ID, who acquaintance) error {
	if l.config.Met == nil {
		return nil
	}
	return l.config.Met(p, who.directory, who.Start)
}

// acquaintance is a peer as its greeting describes it.
type acquaintance struct {
	Start
	directory string
}
