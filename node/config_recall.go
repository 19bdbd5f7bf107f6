package node

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"paxon/node/storage"
)

// Recall returns the configuration with what the directory remembers of the last start: Cluster, Process,
// Peers, Join, the variant, and the limits that all processes share. It reports whether the directory
// remembers a start. If not, the program must say how the process begins, by Peers or by Joining.
//
// Open calls Recall. A configuration that has Peers, Joining.Via or Joining.Ask needs no memory, and Recall
// returns it unchanged, with false. In any other, the fields that are set stay, so that Open refuses those
// that contradict the directory. JoinAs replaces the remembered address of this process.
//
// A directory remembers no start of release 78369956 or earlier, and none of a founder that has only waited.
// The error is a *ConfigError.
func (c Config) Recall() (_ Config, remembers bool, err error) {
	if c.Dir == "" || len(c.Peers) > 0 || c.Enrolls() {
		return c, false, nil
	}
	last, err := storage.Recall(c.Dir, c.Storage)
	if err != nil || last.Addresses == "" {
		return c, false, AtKey("dir", err)
	}
	j, err := storage.ReadJoin(c.Dir, c.Storage)
	if err != nil && !errors.Is(err, storage.ErrNotJoined) {
		return c, false, AtKey("dir", err)
	}
	j.Cluster, j.Process, j.Peers = last.Cluster, last.Process, nil
	j.Variant, _, _ = strings.Cut(last.Variant, ", ")    // A state machine adds its settings to the name.
	const limits = "window=%d client-idle=%d clients=%d" // As seasons.Options.Agreed writes them.
	_, err = fmt.Sscanf(last.Limits, limits, &j.Window, &j.ClientIdle, &j.Clients)
	if err != nil || json.Unmarshal([]byte(last.Addresses), &j.Peers) != nil || j.Peers[j.Process] == "" {
		return c, false, &ConfigError{
			Key: "dir", Came: "limits or addresses in agreed.json that this build cannot read",
			Expected: "the keys cluster, process and peers for this start",
		}
	}
	c.Peers = j.Peers
	c.Peers[j.Process] = cmp.Or(c.JoinAs, c.Peers[j.Process])
	c.Join, c.Joining.claim = c.Join || last.Members == joined, j.Claim
	return c.withTerms(j), true, nil
}

// peersText is Peers as the directory remembers them.
func (c Config) peersText() string {
	text, _ := json.Marshal(c.Peers) // A map of strings never fails.
	return string(text)
}
