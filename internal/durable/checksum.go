package durable

import (
	"bytes"
	"encoding/json"
	"fmt"
	"hash/crc32"
)

// Checksum returns the CRC-32C of a text, in hexadecimal.
func Checksum(text []byte) string {
	return fmt.Sprintf("%08x", crc32.Checksum(text, crc32.MakeTable(crc32.Castagnoli)))
}

// ChecksumOf returns the checksum that a JSON object had while its field "checksum" was empty. The text is
// that of the object now, and found is the value of the field. White space does not count. Fields that the
// caller does not know do count, so that files of other builds can be checked. The result is empty if the
// text is not JSON.
func ChecksumOf(text []byte, found string) string {
	var compact bytes.Buffer
	if err := json.Compact(&compact, text); err != nil {
		return ""
	}
	with, without := fmt.Appendf(nil, `"checksum":%q`, found), []byte(`"checksum":""`)
	return Checksum(bytes.Replace(compact.Bytes(), with, without, 1))
}
