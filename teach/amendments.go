package teach

import (
	"cmp"
	"slices"
	"strings"
)

// amendments are the lines in which a variant differs from its protocol. A heading has the words that the
// variant's name must have. Below it, "OLD > NEW" replaces the line that begins with OLD, and "OLD + NEW"
// adds a line behind that one.
const amendments = `
# spring
Elect the process > Elect the process that a majority of the detectors trust, or else nobody | leader
# winter
Fsync > Keep all in memory: no disk, no fsync. After a restart, stay silent |
# crash stop
Fsync >
# thrifty
Send READ(k) > Send READ(k) to one quorum, and to the others if it is late | READ
Send WRITE(k, v) > Send WRITE(k, v) to one quorum first | WRITE
# first round
Send READ(k) > If k is not the lowest round, send READ(k) to all copies | READ
Wait for a quorum of ackREADs > After a READ, wait for a quorum of ackREADs | receive:ackREAD
# hash
Send WRITE(k, v) > Send WRITE(k, v) to some copies, and only a hash of v to the others | WRITE
Wait for a quorum of ackW > Wait for a quorum of ackWRITEs, enough of them for v itself | receive:ackWRITE
# told
Otherwise refuse + If the instance is delivered, answer with its value, in an UPDATE | UPDATE
# votes
On WRITE(k, v) + Tell the learners too: each decides on a quorum of votes | learns
# two votes
Send WRITE(k, v) > Send WRITE(k, v) after its own fsync, so that it is a vote too | WRITE
Tell the learners > A follower decides on that vote and its own | learns
# fast uncoordinated
In the fast round + If the votes collide, pick a value by a fixed rule, and vote again |
If the votes collide, begin > If the second votes collide too, begin a classic round | READ propose:leader
# generalized centered
Ask a quorum > Ask a quorum for its histories, but not after a collision | PREPARE PROMISE SEAL
# generalized unique
Ask a quorum > Ask a quorum for its histories, but not after a collision | PREPARE PROMISE SEAL
# byzantine fall
VERIFY the first >
On n − f equal VERIFYs > Vote for the first proposal at once, and tell all | ACCEPTED
# byzantine leaderless
On n − f equal ACCEPTEDs + If n − f votes differ, vote again, for the most frequent value |
`

// amended applies the amendments for the variant of a run to the lines of its protocol. The new lines begin
// with "!".
func amended(text string, words []string) string {
	applies := false
	lines := slices.Collect(strings.Lines(text))
	for line := range strings.Lines(amendments) {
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

// rules is the text of a protocol with the changes of the run's seasons. If those change no rule, the marks
// of the protocol itself stay.
//
// In a story, Winter beside Fall only keeps fsyncs out of the picture. The rules then leave out storage.
func (r *Run) rules(text string, inStory bool) string {
	words := r.seasons()
	hidesStorage := inStory && slices.Contains(words, "fall") && slices.Contains(words, "winter")
	if hidesStorage {
		text = strings.Replace(text, fsyncLine, "", 1)
	}
	unmarked := strings.ReplaceAll(text, "\n!", "\n")
	changed := amended(unmarked, words)
	if changed == unmarked {
		return text
	}
	return changed
}

// seasons lists the words in the name of the run's variant, or of the sound one that it breaks.
func (r *Run) seasons() []string {
	if broken, ok := flawOf(r.subject.Variant.Name); ok {
		return wordsOfName(cmp.Or(broken.Sound, broken.Name))
	}
	return wordsOfName(r.subject.Variant.Name)
}

func wordsOfName(name string) []string {
	return strings.FieldsFunc(name, func(r rune) bool { return strings.ContainsRune("+=-", r) })
}
