package setting_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/explore/setting"
)

func TestReadsThatNoSearchHas(t *testing.T) {
	for want, change := range map[string]func(s *setting.Setting){
		"expected part broadcast":  func(s *setting.Setting) { s.Part = setting.Consensus },
		"at most one number":       func(s *setting.Setting) { s.Reads = []int{1, 1, 1, 1} },
		"p2 of roles=pl.a.a reads": func(s *setting.Setting) { s.Variant = "roles=pl.a.a" },
		"unknown variant":          func(s *setting.Setting) { s.Variant = "none" },
	} {
		s := setting.ReadsFallen()[0].Setting
		change(&s)
		_, err := s.Config()
		require.ErrorContains(t, err, want)
	}
}
