package footprint

import (
	"os"
	"regexp"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"

	"paxon/node"
)

const kib, mib = 1 << 10, 1 << 20

// find returns the groups of the one match in a file of the repository.
func find(t *testing.T, path, pattern string) []string {
	t.Helper()
	text, err := os.ReadFile("../../../" + path)
	require.NoError(t, err)
	all := regexp.MustCompile(pattern).FindAllStringSubmatch(string(text), -1)
	require.Len(t, all, 1, "%s: %s", path, pattern)
	return all[0][1:]
}

func number(t *testing.T, path, pattern string) int {
	t.Helper()
	n, err := strconv.Atoi(find(t, path, pattern)[0])
	require.NoError(t, err)
	return n
}

// formula has the constants of the manual, in bytes.
type formula struct{ base, client, plain, secure, budgets, kernel int }

func manual(t *testing.T) formula {
	t.Helper()
	const page, row = "docs/operations.md", `\| the \[HTTP API\].*`
	return formula{
		base:    number(t, page, `log += (\d+) MiB`) * mib,
		client:  number(t, page, `(\d+) B × clients`),
		plain:   number(t, page, row+`\| (\d+) KiB`) * kib,
		secure:  number(t, page, row+`(?:, )(\d+) KiB with TLS`) * kib,
		budgets: number(t, page, row+`\| (\d+) MiB`) * mib,
		kernel:  number(t, page, `container += resident \+ connections × (\d+) KiB`) * kib,
	}
}

// live is that of a process with the default limits and with TLS.
func (f formula) live(processes, connections int) int {
	return f.liveWith(processes, connections, node.Config{}.Effective().Limits.PayloadBytes)
}

// liveWith is live with another payloadBytes.
func (f formula) liveWith(processes, connections, payloadBytes int) int {
	l := node.Config{}.Effective().Limits
	log := f.base + (processes+2)*l.PendingBytes + l.Ahead*max(l.BatchBytes, payloadBytes)
	return log + l.Clients*f.client + connections*f.secure + f.budgets
}

// The other files of deploy set no limit on memory.
func TestThePodFitsTheFormula(t *testing.T) {
	const pod = "deploy/kubernetes/broadcast.yaml"
	f, processes := manual(t), number(t, pod, `replicas: (\d+)`)
	connections := number(t, pod, `PAXON_API_CONNECTIONS: "(\d+)"`)
	resident := number(t, pod, `GOMEMLIMIT: (\d+)MiB`) * mib
	require.LessOrEqual(t, f.live(processes, connections)*5/4, resident)
	require.LessOrEqual(t, resident+connections*f.kernel, number(t, pod, `limits: \{memory: (\d+)Gi`)<<30)
	text, err := os.ReadFile("../../../" + pod)
	require.NoError(t, err)
	require.NotContains(t, string(text), "PAXON_LIMITS", "live counts the default limits")
}

func TestTheExampleOfTheManualIsRight(t *testing.T) {
	require.Equal(t, manual(t).live(3, 2048)/mib, 1000+number(t, "docs/operations.md", `live is 1,(\d+) MiB`))
}
