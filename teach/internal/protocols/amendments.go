package protocols

import (
	"slices"
	"strings"
)

// Amendments are the lines in which a variant differs from its protocol. A heading has the words that the
// variant's name must have. Below it, "OLD > NEW" replaces the line that begins with OLD, and "OLD + NEW"
// adds a line behind that one.
const Amendments = `
# spring
Elect the process > Elect the process that a majority of the detectors trust, or else nobody | leader
# winter
Fsync > Keep all in memory: no disk, no fsync. After a restart, stay silent |
# thrifty
Send READ(k) > Send READ(k) to one quorum, and to the others if it is late | READ
Send WRITE(k, v) > Send WRITE(k, v) to one quorum first | WRITE
# first round
Send READ(k) > If k is not the lowest round, send READ(k) to all copies | READ
Wait for a quorum of ackREADs > After a READ, wait for a quorum of ackREADs | receive:ackREAD
# quorums
Wait for a quorum of ackW + Each quorum for a read must meet each quorum for a write |
# fall quorums
A quorum of ackW + Each quorum for a read must meet each quorum for a write |
A quorum of ackW + Any two quorums for a write must meet |
# mencius quorums
A quorum of ackW + Each quorum for a read must meet each quorum for a write |
# fast quorums
Two fast quorums + Each quorum for a read must meet each quorum for a write |
# generalized quorums
Two fast quorums + Each quorum for a read must meet each quorum for a write |
# hash
Send WRITE(k, v) > Send WRITE(k, v) to some copies, and only a hash of v to the others | WRITE
Send WRITE(k, v) + The write counts only once each quorum has a copy that has accepted v itself |
v = the value + Skip the hashes in that choice |
On WRITE(k, v) + On the hash of the value that it holds, keep the value |
# told
Otherwise refuse + If the instance is delivered, answer with its value, in an UPDATE | UPDATE
# votes
On WRITE(k, v) + Tell the learners too: each decides on a quorum of votes of one round | learns
# two votes
Send WRITE(k, v) > Send WRITE(k, v) after its own fsync, so that it is a vote too | WRITE
Tell the learners > If two copies are a quorum, a follower decides on that vote and its own | learns
# mencius two votes
Send WRITE(v) + Send each WRITE after its own fsync, so that it is a vote too |
# fast uncoordinated
In the fast round > In the fast round, accept the first offer, promise the next round, and tell all | VOTE
In the fast round + If a quorum's votes collide, pick v as a leader would, and vote in a second fast round |
If the votes > If those collide too, READ at a quorum, in a new round k of its own | READ propose:leader
# generalized centered
START a fast round + After a collision, its own copy begins the next round, and its history is the START |
After a collision + That round is the same leader's, and no round lies between. A higher promise forbids it |
Two fast quorums + Each fast quorum must contain the leader |
# generalized unique
On START + After a collision, each copy of the fast quorum begins the next round itself | ACCEPTED:again
After a collision + That round is the same leader's, and no round lies between. A higher promise forbids it |
That round + The copy takes the leader's history, and then all of its own that fits |
Two fast quorums > A round has only one fast quorum. It contains the leader, and meets each quorum |
# byzantine fall
Of n processes > Of n processes, f may lie: n ≥ 5f − 1 |
VERIFY the first >
On n − f equal VERIFYs > Vote for the first proposal of the view at once, and tell all | ACCEPTED
Vote for the first + Keep the signed proposal as the proof of that vote |
Keep the signed + After view 1, that proof also has the NEWVIEW |
Show n − f + If their votes convict a leader, show n − f without that one |
# byzantine leaderless
Of n processes > Of n processes, f may lie: n ≥ 5f + 1 |
If their votes convict >
On n − f equal ACCEPTEDs + If n − f votes differ, vote once more, for the most frequent proposal |
If n − f votes differ + Count first and second votes apart, and report only the last one |
`

// Amended applies those of a list of amendments that fit the words of a variant to the lines of a protocol.
// The new lines begin with "!".
func Amended(text, list string, words []string) string {
	applies := false
	lines := slices.Collect(strings.Lines(text))
	for line := range strings.Lines(list) {
		if heading, is := strings.CutPrefix(line, "# "); is {
			applies = !slices.ContainsFunc(strings.Fields(heading), func(word string) bool {
				return !slices.Contains(words, word)
			})
			continue
		}
		at := strings.IndexAny(line, ">+")
		if !applies || at < 0 {
			continue
		}
		old, rule := line[:at-1], "!"+strings.TrimLeft(line[at+1:], " ")
		switch n := slices.IndexFunc(lines, func(l string) bool {
			return strings.HasPrefix(strings.TrimPrefix(l, "!"), old)
		}); {
		case n < 0: // The protocol has no such line.
		case line[at] == '+':
			lines = slices.Insert(lines, n+1, rule)
		case rule == "!\n":
			lines = slices.Delete(lines, n, n+1)
		default:
			lines[n] = rule
		}
	}
	return strings.Join(lines, "")
}

// WordsOfName splits the name of a variant into the words that headings have.
func WordsOfName(name string) []string {
	return strings.FieldsFunc(name, func(r rune) bool { return strings.ContainsRune("+=-", r) })
}

// LineageByName names the protocol of a variant.
func LineageByName(name string) string {
	seasons := WordsOfName(name)
	for _, known := range []string{
		"byzantine", "generalized", "fast", "mencius", "cheap", "vertical", "grant", "table", "summer",
		"raft", "multi", "fall",
	} {
		if slices.Contains(seasons, known) {
			return known
		}
	}
	return "classic"
}
