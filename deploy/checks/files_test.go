package checks

import (
	"errors"
	"fmt"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/compose-spec/compose-go/v2/loader"
	"github.com/compose-spec/compose-go/v2/types"
	"github.com/moby/buildkit/frontend/dockerfile/instructions"
	"github.com/moby/buildkit/frontend/dockerfile/linter"
	"github.com/moby/buildkit/frontend/dockerfile/parser"
	"github.com/stretchr/testify/require"
	apps "k8s.io/api/apps/v1"
	core "k8s.io/api/core/v1"
	networking "k8s.io/api/networking/v1"
	policy "k8s.io/api/policy/v1"
	meta "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/json"
	"sigs.k8s.io/yaml"
)

func read(t *testing.T, path string) string {
	t.Helper()
	text, err := os.ReadFile(path)
	require.NoError(t, err)
	return string(text)
}

// dockerfile returns the two stages. A warning of the parser fails the test.
func dockerfile(t *testing.T) (build, final instructions.Stage) {
	t.Helper()
	parsed, err := parser.Parse(strings.NewReader(read(t, "../docker/Dockerfile")))
	require.NoError(t, err)
	require.Empty(t, parsed.Warnings)
	stages, _, err := instructions.Parse(parsed.AST, linter.New(&linter.Config{
		Warn: func(rule, _, _, message string, _ []parser.Range) { t.Errorf("%s: %s", rule, message) },
	}))
	require.NoError(t, err)
	require.Len(t, stages, 2)
	return stages[0], stages[1]
}

// token is the token or password of the clusters that have one.
const token = "of-the-test"

// loadProject loads a compose file with all its profiles, and checks it against the schema.
func loadProject(t *testing.T, kind string, environment types.Mapping) (*types.Project, error) {
	t.Helper()
	return loader.LoadWithContext(t.Context(), types.ConfigDetails{
		WorkingDir: "../compose", Environment: environment,
		ConfigFiles: []types.ConfigFile{{Filename: "../compose/" + kind + ".yaml"}},
	}, loader.WithProfiles([]string{"*"}))
}

// project is loadProject with the credentials. The name of the cluster may be empty.
func project(t *testing.T, kind, cluster string) *types.Project {
	t.Helper()
	p, err := loadProject(t, kind, types.Mapping{
		"PAXON_CLUSTER": cluster, "PAXON_TOKEN": token, "PAXON_REQUIREPASS": token,
	})
	require.NoError(t, err)
	return p
}

// manifest is the objects of a file for Kubernetes.
type manifest struct {
	config         core.ConfigMap
	peers, clients core.Service
	set            apps.StatefulSet
	budget         policy.PodDisruptionBudget
	network        networking.NetworkPolicy
}

func load(t *testing.T, kind string) *manifest {
	t.Helper()
	m := &manifest{}
	documents := strings.Split(read(t, "../kubernetes/"+kind+".yaml"), "\n---\n")
	objects := []struct {
		version string
		into    any
	}{
		{"v1", &m.config},
		{"v1", &m.peers},
		{"v1", &m.clients},
		{"apps/v1", &m.set},
		{"policy/v1", &m.budget},
		{"networking.k8s.io/v1", &m.network},
	}
	require.Len(t, documents, len(objects))
	for i, o := range objects {
		require.NoError(t, decode(documents[i], o.version, o.into))
	}
	return m
}

// restorePod returns the pod that restores a process.
func restorePod(t *testing.T, name string, id int) (pod core.Pod) {
	t.Helper()
	text := strings.NewReplacer("NAME", name, "NUMBER", fmt.Sprint(id)).
		Replace(read(t, "../kubernetes/restore.yaml"))
	require.NoError(t, decode(text, "v1", &pod))
	return pod
}

// decode reads an object as the API server does: an unknown, repeated or miscased field is an error.
func decode(document, version string, into any) error {
	text, err := yaml.YAMLToJSONStrict([]byte(document))
	if err != nil {
		return err
	}
	var is meta.TypeMeta
	if err := json.UnmarshalCaseSensitivePreserveInts(text, &is); err != nil {
		return err
	}
	if is.APIVersion != version || !strings.HasSuffix(fmt.Sprintf("%T", into), "."+is.Kind) {
		return fmt.Errorf("%s %s: expected %s %T", is.APIVersion, is.Kind, version, into)
	}
	strict, err := json.UnmarshalStrict(text, into)
	return errors.Join(append(strict, err)...)
}

func TestDecodeIsStrict(t *testing.T) {
	const pod = "apiVersion: v1\nkind: Pod\n"
	require.NoError(t, decode(pod, "v1", &core.Pod{}))
	for _, wrong := range []string{"spec: {container: []}", "Spec: {}", "spec: {hostPID: 1}", "kind: Pod"} {
		require.Error(t, decode(pod+wrong, "v1", &core.Pod{}), wrong)
	}
	require.Error(t, decode(pod, "v1", &core.Service{}))
}

func TestTheImageHasNoBaseAndTheVersionOfGoOfTheModule(t *testing.T) {
	build, final := dockerfile(t)
	require.Equal(t, "scratch", final.BaseName)
	require.Contains(t, read(t, "../../go.mod"), "\ngo "+strings.TrimPrefix(build.BaseName, "golang:")+".")
}

func TestComposeFiles(t *testing.T) {
	for _, kind := range []string{"broadcast", "store"} {
		_, err := loadProject(t, kind, nil)
		require.ErrorContains(t, err, "a secret of your own")
		p := project(t, kind, "")
		require.Len(t, p.Services, 4)
		for name, s := range p.Services {
			require.FileExists(t, s.Build.Context+"/"+s.Build.Dockerfile)
			require.Equal(t, name, s.Volumes[0].Source, "each process has a volume of its own")
			require.Equal(t, "links", s.Environment.ToMapping()["PAXON_TRUSTED_NETWORK"])
			for _, port := range s.Ports {
				require.Equal(t, "127.0.0.1", port.HostIP)
			}
		}
	}
}

// The API server does not check that objects name each other correctly.
func TestKubernetesObjectsFitTogether(t *testing.T) {
	for _, kind := range []string{"broadcast", "store"} {
		m := load(t, kind)
		pod := m.set.Spec.Template
		for _, selector := range []map[string]string{
			m.peers.Spec.Selector, m.clients.Spec.Selector, m.set.Spec.Selector.MatchLabels,
			m.budget.Spec.Selector.MatchLabels, m.network.Spec.PodSelector.MatchLabels,
			m.network.Spec.Ingress[0].From[0].PodSelector.MatchLabels,
			pod.Spec.TopologySpreadConstraints[0].LabelSelector.MatchLabels,
			pod.Spec.Affinity.PodAntiAffinity.RequiredDuringSchedulingIgnoredDuringExecution[0].
				LabelSelector.MatchLabels,
		} {
			require.Equal(t, pod.Labels, selector)
		}
		require.Equal(t, m.peers.Name, m.set.Spec.ServiceName)
		require.True(t, m.peers.Spec.PublishNotReadyAddresses)
		require.Equal(t, apps.ParallelPodManagement, m.set.Spec.PodManagementPolicy)

		c := pod.Spec.Containers[0]
		var open []string
		for _, rule := range m.network.Spec.Ingress {
			for _, p := range rule.Ports {
				open = append(open, p.Port.StrVal)
			}
		}
		require.ElementsMatch(t, slices.Collect(maps.Keys(ports(c))), open)
		for _, p := range append(m.peers.Spec.Ports, m.clients.Spec.Ports...) {
			require.Equal(t, p.Port, ports(c)[p.TargetPort.StrVal])
		}

		restore := restorePod(t, m.set.Name, 2).Spec
		require.Equal(t, m.set.Spec.VolumeClaimTemplates[0].Name+"-"+m.set.Name+"-2",
			restore.Volumes[0].PersistentVolumeClaim.ClaimName)
		require.Equal(t, pod.Spec.SecurityContext, restore.SecurityContext)
		optional := restore.Volumes[1].Secret.Optional
		require.True(t, optional != nil && *optional, "a cluster of an older manifest has no Secret")
		require.Equal(t, []any{c.Image, c.VolumeMounts}, []any{
			restore.Containers[0].Image, restore.Containers[0].VolumeMounts,
		})
	}
}

// ports returns the ports of a container by name.
func ports(c core.Container) map[string]int32 {
	all := map[string]int32{}
	for _, p := range c.Ports {
		all[p.Name] = p.ContainerPort
	}
	return all
}
