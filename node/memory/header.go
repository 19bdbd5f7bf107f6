package memory

import (
	"bytes"
	"encoding/json"
	"fmt"
	"slices"

	"paxon/internal/durable"
	"paxon/process"
)

// formatVersion is the format of segment files that this build writes and opens.
const formatVersion = 1

// A segment file begins with a header. Its first line is JSON, and its last cache line has the permission.
const (
	headerSize   = 4096
	permissionAt = headerSize - 64
)

// Bounds of a Layout.
const (
	// MaxSegments is the most segments in a set.
	MaxSegments = 9
	// MaxSize is the most bytes in a segment.
	MaxSize = 1 << 40
)

// Layout describes a set of segments. Format fixes it.
type Layout struct {
	// Cluster is the name of the cluster.
	Cluster string `json:"cluster"`
	// Content names the arrangement of the bytes with its version, such as "slots 1".
	Content string `json:"content"`
	// Processes are those that may open the set, in ascending order.
	Processes []process.ID `json:"processes"`
	// Segments is the number of segments, from 1 to MaxSegments.
	Segments int `json:"segments"`
	// Size is the length of each in bytes, without the header. It is a multiple of 8.
	Size uint64 `json:"size"`
}

func (l Layout) check() error {
	switch {
	case l.Segments < 1 || l.Segments > MaxSegments:
		return fmt.Errorf("%d segments: expected 1 to %d", l.Segments, MaxSegments)
	case l.Size == 0 || l.Size%8 != 0 || l.Size > MaxSize:
		return fmt.Errorf("segments of %d bytes: expected a multiple of 8, from 8 to 1 TiB", l.Size)
	case len(l.Processes) == 0 || l.Processes[0] == 0 || !slices.IsSorted(l.Processes) ||
		len(slices.Compact(slices.Clone(l.Processes))) < len(l.Processes):
		return fmt.Errorf("the processes %v: expected ids from 1 on, each once, in ascending order",
			l.Processes)
	}
	return nil
}

// header is the first line of a segment file.
type header struct {
	Format int `json:"format"`
	Layout
	Name     string `json:"name"`   // Of the set. It is random.
	Number   int    `json:"number"` // From 1.
	Boot     string `json:"boot"`
	Checksum string `json:"checksum"`
}

func (h header) encode() ([]byte, error) {
	h.Checksum = ""
	text, err := json.Marshal(h)
	if err != nil {
		return nil, err
	}
	h.Checksum = durable.Checksum(text)
	if text, err = json.Marshal(h); len(text) >= permissionAt {
		return nil, fmt.Errorf("a header of %d bytes: expected fewer than %d: shorten the cluster's name",
			len(text), permissionAt)
	}
	return append(text, '\n'), err
}

// parseHeader reads the beginning of a file. The error is a *CorruptError or a *MismatchError.
func parseHeader(path string, beginning []byte) (h header, err error) {
	line, _, _ := bytes.Cut(beginning, []byte("\n"))
	if err := json.Unmarshal(line, &h); err != nil {
		return h, &CorruptError{path, "its first line is no header: " + err.Error()}
	}
	if sum := durable.ChecksumOf(line, h.Checksum); sum != h.Checksum {
		return h, &CorruptError{path, fmt.Sprintf("its checksum is %q, expected %q", h.Checksum, sum)}
	}
	if err := mismatch(path, "format", h.Format, formatVersion, "use a later build"); err != nil {
		return h, err
	}
	if err := h.check(); err != nil {
		return h, &CorruptError{path, "its header has " + err.Error()}
	}
	return h, nil
}
