//go:build long

package walk

import (
	"testing"
)

func TestAFormerSpareRejoinsAsAVoter(t *testing.T) {
	story(t, tended(3), everything, Step{Do: Join, Q: 4, N: AsSpare}, Step{Do: Lose, P: 3},
		Step{Do: Lose, P: 4}, Step{Do: Rejoin, P: 4, Q: 5})
}
