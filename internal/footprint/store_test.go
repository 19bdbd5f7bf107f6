package footprint

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// ofStore returns the formula with the store's row.
func ofStore(t *testing.T) formula {
	t.Helper()
	const page, row = "docs/operations.md", `\| the \[store\].*`
	f := manual(t)
	f.plain = number(t, page, row+`\| (\d+) KiB`) * kib
	f.secure = number(t, page, row+`, (\d+) KiB with TLS`) * kib
	f.budgets = number(t, page, row+`\| (\d+) MiB`) * mib
	return f
}

func TestThePodOfTheStoreFitsTheFormula(t *testing.T) {
	const pod = "deploy/kubernetes/store.yaml"
	f, connections := ofStore(t), number(t, pod, `PAXON_REDIS_CONNECTIONS: "(\d+)"`)
	resident := number(t, pod, `GOMEMLIMIT: (\d+)MiB`) * mib
	live := f.base + connections*f.secure + f.budgets + number(t, pod, `with (\d+) MiB of keys`)*mib
	require.Equal(t, []string{"registers"}, find(t, pod, `PAXON_ENGINE: (\w+)`), "its log is only the base")
	require.LessOrEqual(t, live*5/4, resident)
	require.LessOrEqual(t, resident+connections*f.kernel, number(t, pod, `limits: \{memory: (\d+)Gi`)<<30)
}
