package draw

import (
	"strings"

	"paxon/sim/tell"
)

// styleSheet has Okabe and Ito's colours, darkened for text. The kind of line also tells messages apart.
const styleSheet = `
text{font-family:'DejaVu Sans Mono',Menlo,Consolas,'Liberation Mono',monospace;font-size:9px;fill:#222}
.middle{text-anchor:middle}
.end{text-anchor:end}
.title{font-size:12px;font-weight:bold}
.sentence{font-size:10px}
.subtitle,.legend{fill:#555}
.lane{font-family:Helvetica,Arial,'DejaVu Sans',sans-serif;font-size:13px;font-weight:bold}
.now{fill:#56b4e9;fill-opacity:.2}
.paper{fill:#fff}
.ground{fill:#fff;fill-opacity:.86}
line,path{fill:none}
.life{stroke:#222;stroke-width:1.3}
.absent{stroke:#999;stroke-width:1;stroke-dasharray:1 3}
.diskline{stroke:#555;stroke-width:3}
.down{fill:url(#hatch);stroke:#666;stroke-width:.8}
.leads{fill:#f0e442;fill-opacity:.55;stroke:#b98900;stroke-width:.7}
.tick{stroke:#999;stroke-width:.7}
.grid{stroke:#ddd;stroke-width:.6}
.time{fill:#555}
.message{stroke:#555;stroke-width:1}
.message.read{stroke:#0072b2}
.message.write{stroke:#e69f00;stroke-width:2.8}
.message.vote{stroke:#e69f00}
.core{stroke:#fff;stroke-width:.9}
.bar{stroke:#d55e00;stroke-width:1.6}
.message.nack{stroke:#d55e00;stroke-dasharray:5 2}
.message.decide{stroke:#009e73;stroke-width:2.4}
.message.forward{stroke:#cc79a7}
.message.beat,.message.ack{stroke:#aaa;stroke-width:.8}
.message.again{stroke-dasharray:2 3}
.message.store{stroke:#222;stroke-width:.9;stroke-dasharray:6 2 1 2}
.head{fill:#555}
.head.read{fill:#0072b2}
.head.write,.head.vote{fill:#e69f00}
.head.nack{fill:#d55e00}
.head.decide{fill:#009e73}
.head.forward{fill:#cc79a7}
.head.beat,.head.ack{fill:#aaa}
.head.store{fill:#222}
.lost{stroke:#d55e00;stroke-width:1.8}
.flight{fill:#fff;stroke:#555}
.force{fill:#444;stroke:#222;stroke-width:.6}
.force.gone{fill:#fff;stroke-dasharray:2 1.5;stroke:#d55e00;stroke-width:1}
.force.open{fill:#bbb}
.interval{stroke:#111;stroke-width:1.4}
.interval.abort{stroke:#d55e00;stroke-dasharray:4 2}
.interval.open{stroke-dasharray:1 2}
.drop{stroke:#bbb;stroke-width:.6}
.call{fill:#111}
.outcome{fill:#007354;font-weight:bold}
.outcome.abort{fill:#b04400}
.text-read{fill:#0072b2}
.text-write,.text-vote{fill:#8a5f00}
.text-nack{fill:#b04400}
.text-decide{fill:#007354}
.text-forward{fill:#9c4476}
.text-beat,.text-ack{fill:#666}
.text-store{fill:#222}
.text-ignored{fill:#666;font-style:italic}
.text-elect{fill:#8a6500;font-style:italic}
.text-life{fill:#b04400}
.mark{fill:#fff;stroke:#222;stroke-width:1.2}
.mark.deliver{fill:#009e73;stroke:#009e73}
.mark.crash{stroke:#d55e00;stroke-width:2.4}
.cut{fill:#fbeee4;stroke:#d55e00;stroke-width:.7}
.violation{stroke:#d55e00;stroke-width:2.5}
.text-violation{fill:#b04400;font-weight:bold}
.headline{font-size:10px}
.heal{stroke:#009e73;stroke-width:1.2;stroke-dasharray:6 3}
.text-heal{fill:#007354;font-weight:bold}
`

// liarSheet is added for a run with liars.
const liarSheet = `.lies{fill:#6a1b9a;fill-opacity:.16;stroke:#6a1b9a;stroke-width:.8;stroke-dasharray:2 2}
.message.lie{stroke:#6a1b9a;stroke-width:2.2;stroke-dasharray:2 2}
.head.lie{fill:#6a1b9a}
.text-lie{fill:#6a1b9a;font-weight:bold}
`

// pauseSheet is added for a story with a pause.
const pauseSheet = `.paused{fill:#90a4ae;fill-opacity:.35;stroke:#546e7a;stroke-dasharray:3 2}
`

// sheet is the style sheet of a story's pictures.
func (s *story) sheet() string {
	sheet := styleSheet
	if s.has(isLiar) {
		sheet += liarSheet
	}
	if s.has(isPaused) {
		sheet += pauseSheet
	}
	return sheet
}

func (s *story) has(kind phaseKind) bool {
	for _, p := range s.phases {
		if p.kind == kind {
			return true
		}
	}
	return false
}

// hatching is the pattern of time that a process is down.
const hatching = `<pattern id="hatch" width="5" height="5" patternUnits="userSpaceOnUse" ` +
	`patternTransform="rotate(45)"><rect width="5" height="5" fill="#f4f4f4"/>` +
	`<line x1="0" y1="0" x2="0" y2="5" stroke="#888" stroke-width="1.6"/></pattern>`

// shape is how a mark is drawn.
type shape int

const (
	broadcastMark shape = iota
	outcomeMark
	deliverMark
	startMark
	crashMark
	electMark // This shape and the following ones are labels only.
	textMark
	lieMark
)

// style is the class of the mark's label.
func (s shape) style() string {
	switch s {
	case broadcastMark, outcomeMark:
		return "text-forward"
	case deliverMark:
		return "text-decide"
	case crashMark, startMark:
		return "text-life"
	case electMark:
		return "text-elect"
	case lieMark:
		return "text-lie"
	default:
		return "call"
	}
}

// class is the style of a message's arrow and label.
func (m *message) class() string {
	if m.forged {
		return "lie"
	}
	return messageClass(m.text)
}

// messageClass tells messages apart by their first words.
func messageClass(text string) string {
	switch n := tell.Like(text); {
	case strings.HasPrefix(n, "nack"):
		return "nack"
	case strings.HasSuffix(strings.ToUpper(n), "READ"):
		return "read"
	case strings.HasSuffix(strings.ToUpper(n), "WRITE"):
		return "write"
	case n == "VOTE":
		return "vote"
	case n == "DECISION" || n == "UPDATE":
		return "decide"
	case n == "FORWARD" || n == "PULL":
		return "forward"
	case n == "HEARTBEAT":
		return "beat"
	case n == "ACK":
		return "ack"
	default:
		return "other"
	}
}

// ofRegister says whether a message belongs to a read or a write.
func ofRegister(text string) bool {
	class := messageClass(text)
	return class == "read" || class == "write" || class == "vote" || class == "nack"
}
