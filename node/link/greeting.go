package link

import (
	"cmp"
	"encoding/binary"
	"fmt"
	"io"
	"slices"
	"strings"

	"paxon/process"
	"paxon/wire"
)

const (
	magic   = "PAXON"
	version = 3
	// greetingHeader is the magic, the version and the length, in bytes.
	greetingHeader = len(magic) + 1 + 2
	// maxGreeting bounds what follows the header, in bytes.
	maxGreeting = 8 << 10
	// maxQuoted is the most bytes that a reason quotes of what a stranger has sent.
	maxQuoted = 64
	// maxTypes is the most bytes for types of message in a reason.
	maxTypes = 2 << 10
)

// hello is the first message of a greeting: the dialer says who it is, and which process it expects.
type hello struct {
	Cluster     string
	Variant     string
	Fingerprint string
	From        process.ID
	Incarnation process.Incarnation
	To          process.ID
	Directory   string
}

// answer is the acceptor's reply to a hello.
type answer struct {
	Incarnation process.Incarnation
	// Refusal is why the acceptor refuses the dialer, empty if it does not.
	Refusal string
	// Unknown says that the reason of the Refusal is the dialer's directory.
	Unknown   bool
	Directory string
}

// agreement ends a greeting: the dialer accepts the acceptor, too.
type agreement struct{}

// GreetingError says that the bytes from the other side of a connection are not a greeting.
type GreetingError struct {
	// Came is what was found, Expected what should have been.
	Came, Expected string
	// Err is the error below, if there is one.
	Err error
}

// Error says what came and what was expected.
func (e *GreetingError) Error() string {
	return fmt.Sprintf("link: %s in place of a handshake, expected %s", e.Came, e.Expected)
}

// Unwrap returns the error below.
func (e *GreetingError) Unwrap() error { return e.Err }

// RefusedError says that a peer has refused this process, and why.
type RefusedError struct {
	Peer    process.ID
	Address string
	Reason  string
	// Unknown says that the peer has first seen this process with another directory.
	Unknown bool
	// Removed says that the peer's reason is ErrRemoved.
	Removed bool
	// Quorate says that the peer's Config.Quorate holds.
	Quorate bool
	// Foreign says that this process has first seen the peer with another directory.
	Foreign bool
}

// Error gives the peer's reason.
func (e *RefusedError) Error() string {
	return fmt.Sprintf("link: refused by %s, where %v should be: %s", e.Address, e.Peer, e.Reason)
}

// greetings encodes hello, answer and agreement.
func greetings() (*wire.Codec, error) {
	return wire.New(wire.Vmihailenco, hello{}, answer{}, agreement{})
}

// writeGreeting writes a hello, an answer or an agreement in one call.
func writeGreeting(w io.Writer, c *wire.Codec, v any) error { return writeAs(w, c, version, v) }

// writeAs is writeGreeting with a given version in the header.
func writeAs(w io.Writer, c *wire.Codec, version byte, v any) error {
	body, err := c.Append(nil, v)
	if err != nil {
		return err
	}
	return writeVersion(w, version, body)
}

// writeVersion writes a header with that version and a body in one call.
func writeVersion(w io.Writer, version byte, body []byte) error {
	b := append([]byte(magic), version, 0, 0)
	binary.BigEndian.PutUint16(b[greetingHeader-2:], uint16(len(body)))
	_, err := w.Write(append(b, body...))
	return err
}

// readGreeting reads a greeting of type T, and no byte beyond it. The error is a *GreetingError, or the
// reader's if there are too few bytes.
func readGreeting[T hello | answer | agreement](r io.Reader, c *wire.Codec) (T, error) {
	_, body, err := readVersion(r, version)
	if err != nil {
		var none T
		return none, err
	}
	return decodeGreeting[T](body, c)
}

// readHello is readGreeting of a hello, which may be that of a stream. Over TLS, a dialer that rejects the
// acceptor's certificate sends a card with the reason instead. The error is then a *refusal.
func readHello(r io.Reader, c *wire.Codec, secure bool) (h hello, stream bool, err error) {
	versions := []byte{version, streamVersion}
	if secure {
		versions = append(versions, introductionVersion)
	}
	came, body, err := readVersion(r, versions...)
	if err != nil {
		return h, false, err
	}
	if came == introductionVersion {
		rejection, err := decodeCard(body)
		return h, false, cmp.Or(err, error(&refusal{rejection.Refusal}))
	}
	h, err = decodeGreeting[hello](body, c)
	return h, came == streamVersion, err
}

// readVersion reads a header with one of the versions expected, and its body. It reads no byte beyond them.
func readVersion(r io.Reader, expected ...byte) (came byte, body []byte, err error) {
	var header [greetingHeader]byte
	if _, err := io.ReadFull(r, header[:]); err != nil {
		return 0, nil, err
	}
	if came := string(header[:len(magic)]); came != magic {
		return 0, nil, &GreetingError{
			Came:     fmt.Sprintf("%q", came),
			Expected: fmt.Sprintf("%q: one of the two sides is not a process of Paxon", magic),
			Err:      skipTLS(r, header[:]),
		}
	}
	came = header[len(magic)]
	if !slices.Contains(expected, came) {
		return 0, nil, &GreetingError{
			Came:     fmt.Sprintf("version %d", came),
			Expected: fmt.Sprintf("version %d: run the same build everywhere", expected[0]),
		}
	}
	size := binary.BigEndian.Uint16(header[greetingHeader-2:])
	if size > maxGreeting {
		return 0, nil, &GreetingError{
			Came:     fmt.Sprintf("%d bytes", size),
			Expected: fmt.Sprintf("at most %d", maxGreeting),
		}
	}
	body = make([]byte, size)
	_, err = io.ReadFull(r, body)
	return came, body, err
}

// decodeGreeting decodes the body of a greeting.
func decodeGreeting[T hello | answer | agreement](body []byte, c *wire.Codec) (T, error) {
	var none T
	v, err := c.Decode(body)
	if err != nil {
		return none, &GreetingError{Came: err.Error(), Expected: fmt.Sprintf("%T", none), Err: err}
	}
	greeting, ok := v.(T)
	if !ok {
		return none, &GreetingError{Came: fmt.Sprintf("%T", v), Expected: fmt.Sprintf("%T", none)}
	}
	return greeting, nil
}

// recognize returns why a peer with that directory must be refused, or nil.
func (l *Links) recognize(p process.ID, directory string) error {
	if l.config.Recognize == nil {
		return nil
	}
	return l.config.Recognize(p, directory)
}

// judge returns why the sender of a hello must be refused, or an empty string.
func (l *Links) judge(h hello, stream bool) string {
	self := l.config.Self
	switch {
	case h.Cluster != l.config.Cluster:
		return fmt.Sprintf("%v is in cluster %s, %v in cluster %s: check addresses and cluster names",
			self, quoted(l.config.Cluster), h.From, quoted(h.Cluster))
	case h.To != self:
		return fmt.Sprintf("%v expects %v at this address, but it is %v's: check the addresses, "+
			"unless %[3]v replaces %[2]v", h.From, h.To, self)
	case h.From == self:
		return fmt.Sprintf("%v is this process itself: give each process a number of its own", self)
	case l.peer(h.From) == nil && (stream || l.config.Admit == nil || h.From == 0):
		return l.noPeer(h.From)
	case h.Variant != l.config.Variant:
		return fmt.Sprintf("%v runs variant %q, %v variant %.*q: %s",
			self, l.config.Variant, h.From, maxName, h.Variant, variantAdvice(l.config.Variant, h.Variant))
	case h.Fingerprint != l.config.Codec.Fingerprint():
		return fmt.Sprintf("the messages of %v have the fingerprint %s, those of %v %s: "+
			"run the same build everywhere%s",
			self, quoted(l.config.Codec.Fingerprint()), h.From, quoted(h.Fingerprint), l.types())
	}
	return ""
}

// variantAdvice says what to do about two variants that differ.
func variantAdvice(own, came string) string {
	if backupOf(own) == backupOf(came) {
		return "run the same variant everywhere, with the same parameters"
	}
	return "they have not begun on the same backup: under this name of the cluster, a new process too " +
		"needs an empty directory, and machine.Begin with the file of the founders"
}

// backupOf returns the backup that a state machine has put into the name of its variant, if there is one.
func backupOf(variant string) string {
	_, rest, _ := strings.Cut(variant, " backup=")
	backup, _, _ := strings.Cut(rest, ",")
	return backup
}

// types lists the types of message that only this process's variant has, if there are any.
func (l *Links) types() string {
	all := strings.Join(l.config.Types, ", ")
	switch {
	case all == "":
		return ""
	case len(all) > maxTypes:
		all = all[:maxTypes] + "…"
	}
	return fmt.Sprintf(", with the same messages of the composition: %v has %s", l.config.Self, all)
}

// quoted quotes the beginning of s on one line, whatever is in it.
func quoted(s string) string {
	if len(s) > maxQuoted {
		return fmt.Sprintf("%q…", s[:maxQuoted])
	}
	return fmt.Sprintf("%q", s)
}
