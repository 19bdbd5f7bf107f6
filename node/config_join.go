package node

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"time"

	"paxon/internal/span"
	"paxon/internal/text"
	"paxon/node/secure"
	"paxon/process"
	"paxon/tob"
)

// The values of Joining.Role.
const (
	RoleMember  = "member"  // It votes once it has caught up.
	RoleLearner = "learner" // It delivers, and no quorum waits for it.
	RoleSpare   = "spare"   // It is a learner until it takes the place of a member that has failed.
)

// MaxMeta is the most bytes of Config.Meta.
const MaxMeta = 1 << 10

const (
	defaultJoinTimeout  = time.Minute
	defaultReplaceAfter = 5 * time.Minute
)

// Joining says how a process asks a cluster for its number (docs/members.md). It counts if Via or Ask is set,
// and Config.Peers lacks Config.Process. The directory remembers the answer, so later starts do not ask.
//
// A founder asks too, once, before its first start. Open fails if that number has run in the cluster before.
type Joining struct {
	// Via are the URLs of the HTTP API of some members. One that answers is enough.
	Via []string `yaml:"via"`
	// Role is RoleMember, the default, RoleLearner or RoleSpare.
	Role string `yaml:"role"`
	// Token or TokenFile, and TLS, are the credentials for Via. They are those that an edit needs there.
	Token     string       `yaml:"token" is:"secret"`
	TokenFile string       `yaml:"tokenFile" is:"credential-path"`
	TLS       secure.Files `yaml:"tls"`
	// Timeout is how long the process asks, by default a minute.
	Timeout time.Duration `yaml:"timeout"`
	// Ask replaces Via, for a program with calls of its own. It returns what Node.Admit returns at a member,
	// and must itself keep strangers from that call. It is called again after an error, unless that is a
	// *tob.EditError or a *ConfigError.
	Ask func(ctx context.Context, a Applicant) (Ticket, error) `yaml:"-"`

	claim string // Enroll sets it.
}

// Enrolls reports whether the number of the process is still to come from Joining: see Enroll.
func (c Config) Enrolls() bool {
	_, listed := c.Peers[c.Process]
	return !listed && (len(c.Joining.Via) > 0 || c.Joining.Ask != nil)
}

// joinAddress is where the others dial a process that enrolls.
func (c Config) joinAddress() string {
	if c.JoinAs == "" && c.Listener != nil {
		return c.Listener.Addr().String()
	}
	return c.JoinAs
}

// wishOf returns the wish of a role, and whether there is such a role.
func wishOf(role string) (tob.Wish, bool) {
	wish, known := map[string]tob.Wish{
		"": tob.WishMember, RoleMember: tob.WishMember, RoleLearner: tob.NoWish, RoleSpare: tob.WishSpare,
	}[role]
	return wish, known
}

// checkEnrolling is Check before the cluster has answered. Placeholders stand for the answer.
func (c Config) checkEnrolling() error {
	j := c.Joining
	_, known := wishOf(j.Role)
	err := cmp.Or(checkReachable(c.joinAddress()),
		firstBroken("joining", []rule{
			{"role", strconv.Quote(j.Role), known, RoleMember + ", " + RoleLearner + " or " + RoleSpare},
			{"timeout", j.Timeout, j.Timeout >= 0, "more than 0"},
			{"timeout", j.Timeout, !span.TooShort(j.Timeout), span.Expected},
			{"token", "one beside tokenFile", j.Token == "" || j.TokenFile == "", "one of the two"},
		}),
		firstBroken("joining: tls", []rule{noSecret(j.TLS)}), j.checkVia())
	if err != nil {
		return err
	}
	c.Cluster, c.Process, c.Addresses = cmp.Or(c.Cluster, "unknown"), cmp.Or(c.Process, 1), nil
	c.Peers, c.Join, c.Joining.claim = map[process.ID]string{c.Process: c.joinAddress()}, true, "unknown"
	return c.Check()
}

// checkLabel returns a *ConfigError unless a configuration can hold a name and bytes.
func checkLabel(name, meta string) error {
	switch {
	case len(name) > maxName || !text.IsPlain(name):
		return &ConfigError{
			Key: "name", Came: fmt.Sprintf("%.80q", name),
			Expected: fmt.Sprintf("at most %d bytes, and no control character", maxName),
		}
	case len(meta) > MaxMeta:
		return &ConfigError{
			Key: "meta", Came: fmt.Sprintf("%d bytes", len(meta)), Expected: fmt.Sprint("at most ", MaxMeta),
		}
	}
	return nil
}

// checkMembership returns the first mistake in Name, Meta and ReplaceAfter. The variant is valid.
func (c Config) checkMembership() error {
	if c.ReplaceAfter < 0 {
		return &ConfigError{Key: "replaceAfter", Came: c.ReplaceAfter.String(), Expected: "more than 0"}
	}
	if span.TooShort(c.ReplaceAfter) {
		return &ConfigError{Key: "replaceAfter", Came: c.ReplaceAfter.String(), Expected: span.Expected}
	}
	if c.Name == "" && c.Meta == "" {
		return nil
	}
	if v, _ := c.composition(); v.Fixed != "" {
		return &ConfigError{
			Key: "name", Came: "a name or meta with the variant " + v.Name,
			Expected: "neither, or a variant whose members can change: " + v.Fixed,
		}
	}
	return checkLabel(c.Name, c.Meta)
}
