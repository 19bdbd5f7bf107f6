package items

import (
	"fmt"

	"paxon/kv"
)

// Capture returns a function that calls see with each item that exists now, until see fails. The caller calls
// it once, and may do so concurrently with Apply.
func (s *State) Capture() (each func(see func(key string, item kv.Item) error) error) {
	shards, release := s.table.freeze()
	return func(see func(string, kv.Item) error) error {
		defer release()
		for _, shard := range shards {
			for _, c := range shard.cells {
				if !c.exists {
					continue
				}
				if err := see(c.key(), c.item()); err != nil {
					return err
				}
			}
		}
		return nil
	}
}

// Load stores an item of a backup. Later changes get higher versions.
func (s *State) Load(key string, version uint64, value []byte) error {
	if version == 0 || version > maxVersion {
		return fmt.Errorf("key %.80q has version %d: expected 1 to %d", key, version, uint64(maxVersion))
	}
	s.store(cell{
		hash: hashOf(key), version: version, record: append([]byte(key), value...),
		keyBytes: uint32(len(key)), exists: true,
	})
	s.version = max(s.version, version)
	return nil
}
