package backup

import (
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"regexp"
	"strconv"
	"time"

	"paxon/process"
	"paxon/register"
	"paxon/tob"
)

// Format is the version of the header and the records. A header with Restores has RestoresFormat instead, or
// UnevenFormat if they are uneven.
const (
	Format         = 1
	RestoresFormat = 2
	UnevenFormat   = 3
)

// Kind says what a backup holds.
type Kind string

// The kinds.
const (
	Broadcast Kind = "broadcast" // A history.
	Store     Kind = "store"     // Items.
)

// Source says how current a backup is.
type Source string

// The sources.
const (
	Quorum    Source = "quorum"    // It has everything that was acknowledged before it began.
	Process   Source = "process"   // One running process, which may have been behind.
	Directory Source = "directory" // One stopped process, which may have been behind.
)

// Header describes a backup.
type Header struct {
	// Format, ID and Taken are set by Write. The ID is 12 random hexadecimal digits.
	Format int       `json:"format"`
	ID     string    `json:"id"`
	Taken  time.Time `json:"taken"`

	Kind    Kind       `json:"kind"`
	Source  Source     `json:"source"`
	Cluster string     `json:"cluster"`
	Process process.ID `json:"process"`
	// Variant is the composition of a broadcast cluster, or the engine of a store. A restore may use another.
	Variant string `json:"variant"`

	// A history has the instances from First to Next − 1. Those below Decided are known to be decided. The
	// process had accepted the others, and the cluster may have decided other values. The items of a store
	// have Decided and Next too, if they come from the directory of an engine with instances.
	First   register.Instance `json:"first,omitempty"`
	Decided register.Instance `json:"decided,omitempty"`
	Next    register.Instance `json:"next,omitempty"`
	// Restores are those that a history has been through. They give the positions of its messages.
	Restores tob.Restores `json:"restores,omitempty"`

	// Snapshot says that all items of a store are of one moment.
	Snapshot bool `json:"snapshot,omitempty"`
}

const (
	idBytes = 6
	infix   = "-restored-"
	// maxName is the longest name of a cluster.
	maxName = 255
	// maxInstance leaves a restored cluster room to count on.
	maxInstance = 1 << 62
)

var suffix = regexp.MustCompile(infix + `([0-9a-f]{12})$`)

// stamped returns the header of a backup that begins now.
func (h Header) stamped() Header {
	id := make([]byte, idBytes)
	_, _ = rand.Read(id) // It never fails.
	h.Format, h.ID, h.Taken = h.format(), hex.EncodeToString(id), time.Now().UTC().Truncate(time.Second)
	return h
}

func (h Header) format() int {
	switch {
	case h.Restores.Uneven():
		return UnevenFormat
	case len(h.Restores) > 0:
		return RestoresFormat
	}
	return Format
}

func decodeHeader(head []byte) (h Header, err error) {
	if len(head) == 0 || head[0] != '{' {
		return h, ErrImage
	}
	err = json.Unmarshal(head, &h)
	if h.Format > UnevenFormat {
		return h, fmt.Errorf("it has format %d: expected at most %d: use the version of Paxon that wrote it",
			h.Format, UnevenFormat)
	}
	if err == nil {
		err = h.check()
	}
	if err != nil {
		return h, fmt.Errorf("its header is invalid: %w", err)
	}
	return h, nil
}

func (h Header) check() error {
	id, _ := Origin(infix + h.ID)
	switch {
	case h.Format != h.format():
		return fmt.Errorf("format %d: expected %d", h.Format, h.format())
	case id == "" || id != h.ID:
		return fmt.Errorf("id %.40q: expected %d hexadecimal digits", h.ID, 2*idBytes)
	case h.Kind != Broadcast && h.Kind != Store:
		return fmt.Errorf("kind %.40q: expected %s or %s", h.Kind, Broadcast, Store)
	case h.Source != Quorum && h.Source != Process && h.Source != Directory:
		return fmt.Errorf("source %.40q: expected %s, %s or %s", h.Source, Quorum, Process, Directory)
	case h.Kind == Broadcast && (h.First == 0 || h.Decided < h.First || h.Next < h.Decided ||
		h.Next > maxInstance):
		return fmt.Errorf("first %d, decided %d, next %d: expected instances in this order",
			h.First, h.Decided, h.Next)
	}
	return nil
}

// Origin returns the ID of the backup that a cluster was restored from, as text and as a number. The text is
// empty for the name of any other cluster.
func Origin(cluster string) (id string, number uint64) {
	found := suffix.FindStringSubmatch(cluster)
	if found == nil {
		return "", 0
	}
	number, _ = strconv.ParseUint(found[1], 16, 64) // The pattern has checked it.
	return found[1], number
}

// Name returns a name for a cluster that is restored from this backup. It begins like the given one.
func (h Header) Name(cluster string) string {
	stem := suffix.ReplaceAllString(cluster, "")
	return stem[:min(len(stem), maxName-len(infix)-len(h.ID))] + infix + h.ID
}

// NameError says that the name of a cluster does not end in the ID of the backup that it is restored from.
type NameError struct{ Came, Expected string }

func (e *NameError) Error() string {
	return fmt.Sprintf("cluster: %q: expected a name that ends in the id of the backup: "+
		"set \"cluster: %s\" at all processes of the new cluster", e.Came, e.Expected)
}

// Admit returns an error unless a cluster of that kind and name may be restored from this backup. It is a
// *NameError if the name is wrong.
func (h Header) Admit(kind Kind, cluster string) error {
	if h.Kind != kind {
		return fmt.Errorf("the backup is of a %s cluster: expected one of a %s cluster", h.Kind, kind)
	}
	if id, _ := Origin(cluster); id != h.ID {
		return &NameError{Came: cluster, Expected: h.Name(cluster)}
	}
	return nil
}
