package envelope

import (
	"encoding/base64"
	"strconv"

	"paxon/tob"
)

// Names keeps the name of the last client as text, because deliveries of one client often come in a row.
type Names struct {
	client tob.Client
	name   string
}

// Of returns the name of a client.
func (n *Names) Of(c tob.Client) string {
	if c != n.client || n.name == "" {
		n.client, n.name = c, c.String()
	}
	return n.name
}

// AppendLine appends a delivery as a line of JSON. The name of a client has nothing to escape.
func AppendLine(b []byte, at tob.Position, client string, sequence uint64, payload []byte) []byte {
	b = AppendLineHead(b, at, client, sequence)
	return append(base64.StdEncoding.AppendEncode(b, payload), LineEnd...)
}

// LineEnd follows the payload of a line.
const LineEnd = "\"}\n"

// AppendLineHead appends a line up to its payload.
func AppendLineHead(b []byte, at tob.Position, client string, sequence uint64) []byte {
	b = strconv.AppendUint(append(b, `{"instance":`...), uint64(at.Instance), 10)
	b = strconv.AppendUint(append(b, `,"offset":`...), uint64(at.Offset), 10)
	b = append(append(b, `,"client":"`...), client...)
	b = strconv.AppendUint(append(b, `","sequence":`...), sequence, 10)
	return append(b, `,"payload":"`...)
}
