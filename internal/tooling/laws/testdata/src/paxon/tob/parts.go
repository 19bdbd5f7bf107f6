package tob

type Parts struct {
	Wary          *Wary
	Offers, Roles any
	Window        int
}
