package tob

type TOB struct {
	Parts
	seasonal
	next int
}

type peer struct{ seasonalPeer }

func (t *TOB) Next() int { return t.next + t.Window }

func (t *TOB) launch(p peer) {
	t.compose()
	if t.Wary != nil { // want "use of Parts.Wary in a shared file: choose in compose.go"
		t.sign()       // want "use of sign from with_signed.go"
		t.signatures++ // want "use of seasonal.signatures"
		p.pulls++      // want "use of pulls from with_signed.go"
	}
}
