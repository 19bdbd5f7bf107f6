package setting_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore/setting"
)

func TestEditsThatNoSearchCanHave(t *testing.T) {
	for expected, change := range map[string]func(s *setting.Setting){
		`edit "members=21": expected`:   func(s *setting.Setting) { s.Edit = "members=21" },
		`edit "members=15": expected`:   func(s *setting.Setting) { s.Edit = "members=15" },
		`edit "members=": expected`:     func(s *setting.Setting) { s.Edit = "members=" },
		`edit "window=0": expected`:     func(s *setting.Setting) { s.Edit = "window=0" },
		"expected two newcomers":        func(s *setting.Setting) { s.Edit, s.Members = setting.Joins, 3 },
		`edit "leader=1": expected`:     func(s *setting.Setting) { s.Edit = "leader=1" },
		"members 5: expected 0 to 4":    func(s *setting.Setting) { s.Members = 5 },
		"window 10: expected 0 to 9":    func(s *setting.Setting) { s.Window = 10 },
		"edit of part consensus":        func(s *setting.Setting) { s.Part = setting.Consensus },
		"window of part broadcast":      func(s *setting.Setting) { s.Edit = "" },
		"with an edit: expected one":    func(s *setting.Setting) { s.Reads = []int{1} },
		"whose members hold the copies": func(s *setting.Setting) { s.Variant = "summer" },
		"without auxiliaries":           func(s *setting.Setting) { s.Variant = "cheap" },
		"an edit of a cluster of fast":  func(s *setting.Setting) { s.Variant = "fast" },
	} {
		s := setting.Setting{
			Variant: "paxos", Part: setting.Broadcast, Processes: 4, Members: 3, Window: 1,
			Rounds: []int{1}, Instances: 2, Edit: setting.DefaultEdit,
		}
		_, err := s.Config()
		require.NoError(t, err)
		change(&s)
		_, err = s.Config()
		require.ErrorContains(t, err, expected)
	}
}
