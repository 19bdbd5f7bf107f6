package node

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/require"
)

// FuzzJoin gives the same JSON to the checks of both sides of a join. Nothing is dialled.
func FuzzJoin(f *testing.F) {
	f.Add(`{"claim":"x","cluster":"c","numbers":[4],"address":"a:1","name":"n","meta":"/w==","role":"spare"}`)
	f.Add(`{"cluster":"c","variant":"cheap","window":8,"clientIdle":999,"clients":9,"process":5,` +
		`"peers":{"1":"a:1","3":"new:1"}}`)
	member := &Node{running: &running{}, config: Config{Cluster: "c"}}
	newcomer := Config{Dir: "dir", JoinAs: "new:1"}
	newcomer.Joining.Via = []string{"http://member:1"}
	f.Fuzz(func(t *testing.T, text string) {
		var a Applicant
		if json.Unmarshal([]byte(text), &a) == nil && a.Claim != "" && member.checkApplicant(a) == nil {
			stored := len(a.Claim+a.Address+a.Name) + len(a.Meta)
			require.LessOrEqual(t, stored, maxClaim+maxAddress+maxName+MaxMeta)
		}
		var ticket Ticket
		if json.Unmarshal([]byte(text), &ticket) != nil {
			return
		}
		if _, _, err := newcomer.accept(ticket); err != nil {
			require.ErrorAs(t, err, new(*ConfigError))
		} else if c, err := newcomer.enrolled(ticket.stored("x")); err == nil && ticket.Process != 0 {
			require.False(t, c.Enrolls())
			require.Equal(t, "new:1", c.Peers[ticket.Process])
		}
	})
}
