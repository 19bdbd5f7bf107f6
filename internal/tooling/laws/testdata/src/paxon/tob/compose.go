package tob // want "paxon/tob.Parts.Preorder is missing"

type seasonal struct{ signatures int }

type seasonalPeer struct{ doubted }

func (t *TOB) compose() {
	if t.Wary != nil {
		t.sign()
	}
}
