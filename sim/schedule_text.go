package sim

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// String says what the intervention does, and when.
func (i Intervention) String() string {
	return fmt.Sprintf("%v: %s", i.At, i.What())
}

// What says what the intervention does.
func (i Intervention) What() string {
	if text := i.whatByHand(); text != "" {
		return text
	}
	switch i.Act {
	case ActStart:
		return fmt.Sprintf("%v starts", i.Process)
	case ActClient:
		if i.Message == careless {
			return fmt.Sprintf("client %d starts at %v, and will reuse its sequences", i.Client, i.Process)
		}
		return fmt.Sprintf("client %d starts at %v", i.Client, i.Process)
	case ActBroadcast:
		if i.Client > 0 {
			return fmt.Sprintf("client %d broadcasts %q at %v", i.Client, i.Payload, i.Process)
		}
		var payloads []string
		for _, payload := range i.payloads() {
			payloads = append(payloads, strconv.Quote(payload))
		}
		return fmt.Sprintf("%v broadcasts %s", i.Process, strings.Join(payloads, " and "))
	case ActHand:
		return fmt.Sprintf("client %d also hands its message %d to %v",
			i.Client, i.Sequence, i.Process)
	case ActCrash:
		if i.For == 0 {
			return fmt.Sprintf("%v crashes", i.Process)
		}
		return fmt.Sprintf("%v crashes, and recovers after %v", i.Process, i.For)
	case ActGone:
		return fmt.Sprintf("%v is down for good once the faults end", i.Process)
	case ActEdit:
		return fmt.Sprintf("%v edits: %s", i.Process, editText(i.Edit))
	case ActLiar, ActTwins, ActLie:
		return fmt.Sprintf("%v %s", i.Process, i.predicate())
	case ActFailover, ActHint, ActStop, ActPause, actResume:
		return i.whatUpsets()
	case actPiece:
		return fmt.Sprintf("bytes from %v reach %v", i.From, i.To)
	case ActKill:
		return fmt.Sprintf("%v is down for good", i.Process)
	case ActCut:
		return fmt.Sprintf("%s broken for %v", linksAre(i.Links), i.For)
	case ActTruncate:
		return fmt.Sprintf("%v drops all delivered batches from its history", i.Process)
	case ActStall:
		return fmt.Sprintf("%s hangs for %v", diskText(i), i.For)
	case ActVanish:
		if i.For == 0 {
			return fmt.Sprintf("%s is lost for good", diskText(i))
		}
		return fmt.Sprintf("%s is gone for %v", diskText(i), i.For)
	default:
		return i.whatBecomes()
	}
}

// whatUpsets is What for failover and the Upsets.
func (i Intervention) whatUpsets() string {
	switch {
	case i.Act == ActFailover && i.Process == 0:
		return "each process fails over by " + i.Message + ", from its next start on"
	case i.Act == ActFailover:
		return fmt.Sprintf("%v fails over by %s, from its next start on", i.Process, i.Message)
	case i.Act == ActHint:
		return fmt.Sprintf("%v gets a hint that %v has crashed", i.Process, i.From)
	case i.Act == ActStop && i.For == 0:
		return fmt.Sprintf("%v resigns and stops", i.Process)
	case i.Act == ActStop:
		return fmt.Sprintf("%v resigns, stops, and recovers after %v", i.Process, i.For)
	case i.Act == actResume:
		return fmt.Sprintf("%v resumes", i.Process)
	case i.Message == timersFirst:
		return fmt.Sprintf("%v pauses for %v, and then runs its timers first", i.Process, i.For)
	}
	return fmt.Sprintf("%v pauses for %v", i.Process, i.For)
}

// whatByHand is What for the kinds that only a Session has, or that differ there. It is empty for others.
func (i Intervention) whatByHand() string {
	switch {
	case i.Act == ActMend && i.Disk > 0:
		return diskText(i) + " is back"
	case i.Act == ActMend:
		return pairsAre(i.Links) + " mended"
	case i.Act == ActHeal:
		return "all faults end"
	case i.Act == ActElect:
		return i.election()
	case i.Act == ActCall:
		return i.call()
	case !i.byHand():
		return ""
	case i.Act == ActStart:
		return i.Process.String() + " recovers"
	case i.Act == ActCut:
		return pairsAre(i.Links) + " cut"
	case i.Act == ActVanish:
		return diskText(i) + " fails"
	case i.Act == ActCrash && i.Kept > 0:
		return fmt.Sprintf("%v crashes, and keeps %d of its writes in flight", i.Process, i.Kept)
	case i.aimed():
		return i.target().String() + " " + map[Act]string{
			ActNow: "comes now", ActHold: "is held back", ActMove: "changes its place",
			ActLoss: "is lost", ActCopy: "is duplicated",
		}[i.Act]
	}
	return ""
}

// predicate is What for the acts of a liar, without the subject.
func (i Intervention) predicate() string {
	switch {
	case i.Act == ActLiar:
		return "is a liar"
	case i.Act == ActTwins:
		return fmt.Sprintf("talks with %v, and its twin with %v", i.Sees[0], i.Sees[1])
	case !i.byHand():
		return i.lie().String()
	case i.To == 0:
		return fmt.Sprintf("tells all %q", i.Payload)
	}
	return fmt.Sprintf("tells %v %q", i.To, i.Payload)
}

func (i Intervention) election() string {
	who := "every process"
	if i.Process != 0 {
		who = i.Process.String()
	}
	if i.To == 0 {
		return who + " follows its leader election again"
	}
	return fmt.Sprintf("%s is made to elect %v", who, i.To)
}

func (i Intervention) call() string {
	text := fmt.Sprintf("%v %ss", i.Process, i.Message)
	if i.Payload != "" {
		text += " " + strconv.Quote(i.Payload)
	}
	if i.To != 0 {
		return fmt.Sprintf("%s to %v", text, i.To)
	}
	if i.Instance > 1 {
		text += fmt.Sprintf(" in L%d", i.Instance)
	}
	if i.Round > 0 {
		text += fmt.Sprintf(" in round %d", i.Round)
	}
	return text
}

// pairsAre is linksAre, but names two processes once if all links go both ways.
func pairsAre(links []Link) string {
	var names []string
	for _, l := range links {
		if !slices.Contains(links, Link{l.To, l.From}) {
			return linksAre(links)
		}
		if l.From < l.To {
			names = append(names, fmt.Sprintf("%v ↔ %v", l.From, l.To))
		}
	}
	return "the links " + strings.Join(names, ", ") + " are"
}

func linksAre(links []Link) string {
	var names []string
	for _, l := range links {
		names = append(names, fmt.Sprintf("%v to %v", l.From, l.To))
	}
	if len(names) == 1 {
		return "the link " + names[0] + " is"
	}
	return "the links " + strings.Join(names, ", ") + " are"
}

// whatBecomes says how the intervention changes an event at its time or later.
func (i Intervention) whatBecomes() string {
	message := fmt.Sprintf("%s %s from %v to %v", following(i.Nth), i.Message, i.From, i.To)
	switch i.Act {
	case ActLoss:
		return message + " is lost"
	case ActDelay:
		return fmt.Sprintf("%s takes %v", message, i.For)
	case ActCopy:
		return fmt.Sprintf("%s arrives a second time, after %v", message, i.For)
	case ActDisk:
		return fmt.Sprintf("%s operation of %s takes %v", following(i.Nth), diskText(i), i.For)
	case ActKept:
		return fmt.Sprintf("at a crash of %v, its oldest %d writes in flight survive", i.Process, i.Kept)
	default:
		return string(i.Act)
	}
}

func following(nth int) string {
	switch nth {
	case 0, 1:
		return "the next"
	case 2:
		return "the 2nd next"
	case 3:
		return "the 3rd next"
	}
	return fmt.Sprintf("the %dth next", nth)
}

func diskText(i Intervention) string {
	if i.Disk > 0 {
		return fmt.Sprintf("disk %d", i.Disk)
	}
	return fmt.Sprintf("the disk of %v", i.Process)
}
