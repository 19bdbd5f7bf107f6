package process

import "strconv"

// View numbers the terms of leaders where processes may lie, from 1. The processes lead in turn, because a
// liar could outbid every round that callers choose. Zero is no view.
type View uint64

// Leader is the process that a view belongs to.
func (v View) Leader(all []ID) ID { return all[uint64(v-1)%uint64(len(all))] }

// String writes a view as "v3".
func (v View) String() string { return "v" + strconv.FormatUint(uint64(v), 10) }
