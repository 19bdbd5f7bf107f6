package setting

import (
	"bytes"
	"embed"
	"strings"

	"paxon/internal/killboard/flawed"
	"paxon/sim"
)

// ofLiars are the searches of the Byzantine variants.
func ofLiars() []Row {
	const three, two, leaderless = "byzantine", "byzantine+fall", "byzantine=leaderless+fall"
	return []Row{
		{beside(two, 4, 1, 1, 2), 1865, 8157, 10, false},
		{beside(two, 4, 2, 1, 2), 2226, 9626, 10, false},
		{beside(two, 4, 1, 1, 5), 1012, 4290, 10, false},
		{beside(two, 4, 1, 1, 2, 3), 88064, 517500, 16, true},
		{beside(two, 4, 2, 1, 2, 3), 74699, 440085, 16, true},
		{beside(two, 4, 3, 1, 2, 3), 61863, 347551, 16, true},
		{beside(two, 4, 4, 1, 2, 3), 37666, 234612, 16, true},
		{beside(two, 4, 1, 1, 2, 5), 80240, 411393, 16, true},
		{beside(two, 4, 2, 1, 2, 6), 60516, 322134, 16, true},
		{beside(two, 4, 1, 1, 5, 6), 61373, 362797, 16, true},
		{beside(two, 4, 1, 1, 5, 9), 17718, 97290, 16, false},
		{beside(two, 4, 1, 1, 5, 9, 13).withoutCrash(), 358278, 2456818, 22, true},
		{beside(two, 5, 1, 1, 6), 2001, 9884, 13, true},
		{beside(two, 6, 1, 1, 7, 13).withoutCrash(), 129193, 855528, 26, true},
		{beside(three, 4, 1, 1, 2), 15336, 60376, 16, true},
		{beside(three, 4, 2, 1, 2), 24476, 89736, 16, false},
		{beside(three, 4, 1, 1, 5), 8250, 29929, 16, false},
		{beside(three, 4, 1, 1, 2, 3), 3802438, 17186090, 25, true},
		{beside(three, 4, 2, 1, 2, 3).withoutCrash(), 941746, 4084203, 25, true},
		{beside(three, 4, 3, 1, 2, 3).withoutCrash(), 1426853, 5716490, 25, true},
		{beside(three, 4, 4, 1, 2, 3), 1876668, 8732624, 25, true},
		{beside(three, 4, 1, 1, 5, 9).withoutCrash(), 1491892, 5683828, 25, true},
		{beside(leaderless, 6, 1, 1), 290, 1684, 11, false},
		{beside(leaderless, 6, 2, 1), 185, 1462, 11, false},
		{beside(leaderless, 6, 1, 1, 2), 792494, 6702731, 26, true},
		{beside(leaderless, 6, 2, 1, 2), 154525, 1267917, 26, true},
		{beside(leaderless, 6, 3, 1, 2), 198053, 2427559, 26, true},
		{beside(leaderless, 6, 1, 1, 7).withoutCrash(), 593350, 3466058, 26, true},
	}
}

// beside is a search with a liar, and with a crash.
func beside(variant string, processes, liar int, views ...int) Setting {
	return Setting{
		Variant: variant, Part: Consensus, Processes: processes, Instances: 1, Liar: liar, Views: views,
		Crashes: 1, Recoveries: 1,
	}
}

func (s Setting) withoutCrash() Setting {
	s.Crashes, s.Recoveries = 0, 0
	return s
}

// LiarsFallen are searches of Byzantine variants that are broken on purpose. The liar leads all views.
func LiarsFallen() []Fallen {
	fallen := func(name string, processes, views, choices int) Fallen {
		s := beside(flawed.Prefix+name, processes, 1)
		for i := range views {
			s.Views = append(s.Views, 1+i*processes)
		}
		if name != "unforced" {
			s = s.withoutCrash()
		}
		return Fallen{Setting: s, Violates: sim.ByzantineAgreement, Choices: choices, Large: views > 2}
	}
	unsigned := fallen("client-unsigned", 4, 1, 7)
	unsigned.Violates = sim.ByzantineValidity
	return []Fallen{
		fallen("learner-f+1", 4, 2, 10),
		fallen("no-proof", 4, 2, 12),
		fallen("any-leader", 4, 2, 10),
		fallen("certificate-unchecked", 4, 2, 12),
		fallen("certificate-of-other-instance", 4, 2, 12),
		fallen("any-certificate", 4, 3, 16),
		fallen("late-accept", 4, 2, 12),
		fallen("unforced", 4, 1, 6),
		fallen("no-verify", 4, 2, 8),
		fallen("fast-5", 5, 2, 12),
		fallen("fast-6-lone", 6, 3, 18),
		unsigned,
	}
}

//go:embed schedules
var schedules embed.FS

// Kept is the schedule that a large search has found, if this package has it.
func (f Fallen) Kept() (s Schedule, kept bool) {
	name := "schedules/" + strings.TrimPrefix(f.Variant, flawed.Prefix) + ".txt"
	text, err := schedules.ReadFile(name)
	if err == nil {
		s, err = Read(bytes.NewReader(text), name)
	}
	return s, err == nil
}
