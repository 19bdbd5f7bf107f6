package client

import (
	"context"
	"encoding/base64"
	"net/http"

	"paxon/process"
	"paxon/register"
)

const membersPath = "/v1/members"

// Members is the newest configuration that a process knows.
type Members struct {
	Epoch     uint64            `json:"epoch"`  // The configuration number.
	From      register.Instance `json:"from"`   // The first instance of the configuration.
	Leader    process.ID        `json:"leader"` // 0 if the process knows none.
	Processes []Member          `json:"processes"`
	Retired   []process.ID      `json:"retired"` // These numbers are never used again.
	Limits    Limits            `json:"limits"`
	Disks     []SharedDisk      `json:"disks,omitempty"` // Those of Summer that have not retired.
}

// SharedDisk is one of the shared disks, as the process that answers sees it.
type SharedDisk struct {
	Number  int    `json:"number"`
	Path    string `json:"path"`
	State   string `json:"state"` // "used" or "leaving".
	Failure string `json:"failure,omitempty"`
}

// Member is one process of a configuration, as the process that answers sees it.
type Member struct {
	ID      process.ID `json:"id"`
	Address string     `json:"address"` // Of its links, not of its API.
	// Announced is the address that an edit has given the process, if that is another one.
	Announced string `json:"announced,omitempty"`
	// Role is "member", "learner", "auxiliary" or "leaving". Becomes is its next role, empty if it stays.
	Role      string            `json:"role"`
	Becomes   string            `json:"becomes,omitempty"`
	Connected bool              `json:"connected"`
	Next      register.Instance `json:"next"` // The first instance that it has not delivered.
	// Name and Meta are what the process has announced.
	Name string `json:"name,omitempty"`
	Meta Meta   `json:"meta,omitempty"`
	// Spare says that a learner waits to replace a member. Joining says that it is to be one once it has
	// caught up.
	Spare   bool `json:"spare,omitempty"`
	Joining bool `json:"joining,omitempty"`
	// Succeeds is the voter whose place a learner takes, because it has joined under its name.
	Succeeds process.ID `json:"succeeds,omitempty"`
}

// Meta is any bytes of a program. JSON has them in base64.
type Meta string

// MarshalText implements encoding.TextMarshaler.
func (m Meta) MarshalText() ([]byte, error) {
	return base64.StdEncoding.AppendEncode(nil, []byte(m)), nil
}

// UnmarshalText implements encoding.TextUnmarshaler.
func (m *Meta) UnmarshalText(text []byte) error {
	b, err := base64.StdEncoding.AppendDecode(nil, text)
	*m = Meta(b)
	return err
}

// Limits are those that all processes share. In an Edit, 0 keeps a limit.
type Limits struct {
	Window     uint64 `json:"window"`
	ClientIdle uint64 `json:"clientIdle"`
	Clients    int    `json:"clients"`
}

// Edit is a reconfiguration, as node.Edit is.
type Edit struct {
	Add       []process.ID          `json:"add,omitempty"`
	Learn     []process.ID          `json:"learn,omitempty"`
	Remove    []process.ID          `json:"remove,omitempty"`
	Addresses map[process.ID]string `json:"addresses,omitempty"`
	Leader    process.ID            `json:"leader,omitempty"`
	Limits    Limits                `json:"limits,omitzero"`
	Cancel    bool                  `json:"cancel,omitempty"`

	AddDisks    []string `json:"addDisks,omitempty"`
	RemoveDisks []int    `json:"removeDisks,omitempty"`
}

// Members returns the configuration. The error is one of those of NewClient.
func (c *Client) Members(ctx context.Context) (m Members, err error) {
	err = c.known().Call(ctx, http.MethodGet, membersPath, nil, &m)
	return m, err
}

// Edit changes the configuration, and returns it once the edit is in force. It may be repeated at any
// process. The error is one of those of NewClient. The Status of a *RefusedError is "rejected" if nothing has
// changed, and "unfinished" after a minute.
func (c *Client) Edit(ctx context.Context, e Edit) (m Members, err error) {
	err = c.known().Call(ctx, http.MethodPost, membersPath, e, &m)
	return m, err
}
