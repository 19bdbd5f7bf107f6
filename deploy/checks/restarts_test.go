package checks

import (
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"github.com/compose-spec/compose-go/v2/types"
	"github.com/stretchr/testify/require"
	apps "k8s.io/api/apps/v1"
	core "k8s.io/api/core/v1"
)

// values returns each value that a unit gives to a key.
func values(t *testing.T, unit, key string) (all []string) {
	t.Helper()
	for line := range strings.Lines(read(t, "../systemd/"+unit+".service")) {
		if k, value, _ := strings.Cut(line, "="); strings.TrimSpace(k) == key {
			all = append(all, strings.TrimSpace(value))
		}
	}
	return all
}

// The table "After a crash" of docs/deploy.md.
func TestACrashedProcessIsRestarted(t *testing.T) {
	for _, unit := range []string{"paxon", "paxon-kv"} {
		require.Equal(t, []string{"on-failure"}, values(t, unit, "Restart"))
		require.Equal(t, []string{"2"}, values(t, unit, "RestartPreventExitStatus"))
		require.Contains(t, values(t, unit, "Environment"), "GOTRACEBACK=crash", "or a crash has status 2")
		require.Equal(t, []string{"1"}, values(t, unit, "LimitCORE"))
		require.Equal(t, []string{"0"}, values(t, unit, "CoredumpFilter"))
	}
	for _, kind := range []string{"broadcast", "store"} {
		for name, s := range project(t, kind, "").Services {
			require.Equal(t, types.RestartPolicyOnFailure, s.Restart, "a removed %s must stay down", name)
		}
		require.Contains(t, []core.RestartPolicy{"", core.RestartPolicyAlways},
			load(t, kind).set.Spec.Template.Spec.RestartPolicy)
	}
}

// Both units have one user, so either would delete the segments.
func TestUnitsLeaveSharedMemoryAlone(t *testing.T) {
	for _, unit := range []string{"paxon", "paxon-kv"} {
		require.Empty(t, values(t, unit, "RemoveIPC"))
		require.Empty(t, values(t, unit, "DynamicUser"))
	}
}

// kubectl is a mock for three pods. The pod $down is not ready, and the pod $broken does not come back.
const kubectl = `kubectl() {
	case "$*" in
	"delete pod/paxon-"?) echo "$2"; if [ "$2" = "$broken" ]; then down=$2; fi ;;
	"wait "*"availableReplicas}=3 "*" statefulset/paxon") [ -z "$down" ] ;;
	"wait --for condition=Ready "*) case "$* " in *" $down "*) false ;; esac ;;
	*) echo "unexpected: $*"; false ;;
	esac
}
`

func TestAnUpgradeNeverTakesASecondPodDown(t *testing.T) {
	for _, kind := range []string{"broadcast", "store"} {
		require.Equal(t, apps.OnDeleteStatefulSetStrategyType, load(t, kind).set.Spec.UpdateStrategy.Type)
	}
	loop := regexp.MustCompile(`(?m)^    pods=.*\n(    .*\n)+`).FindString(read(t, "../../docs/deploy.md"))
	for scene, deleted := range map[string]string{
		"":                   "pod/paxon-3\npod/paxon-2\npod/paxon-1\n",
		"down=pod/paxon-1":   "",
		"broken=pod/paxon-3": "pod/paxon-3\n",
		"broken=pod/paxon-1": "pod/paxon-3\npod/paxon-2\npod/paxon-1\n",
	} {
		script := kubectl + "down= broken= " + scene + "\n" + loop
		out, err := exec.CommandContext(t.Context(), "sh", "-c", script).CombinedOutput()
		require.Equal(t, deleted, string(out), scene)
		require.Equal(t, scene == "", err == nil, "%s: %v", scene, err)
	}
}
