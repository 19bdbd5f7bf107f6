package envelope

// A proxy can make an answer that was cut look whole. So a reader of deliveries may ask for a mark at their
// end, by this header and value. A process that will write the mark answers with the same header.
const (
	EndHeader = "Paxon-End"
	EndMarked = "null"
)

// AppendEnd appends that mark: nil in MessagePack, or else the line "null".
func AppendEnd(b []byte, msgpack bool) []byte {
	if msgpack {
		return append(b, 0xc0)
	}
	return append(b, "null\n"...)
}
