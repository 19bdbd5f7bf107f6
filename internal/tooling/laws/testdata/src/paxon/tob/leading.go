package tob

type Leading struct{ turns int }

func (s *Leading) Turn(t *TOB) {
	s.turns += t.Next()
	t.next++ // want "next is private to package tob"
}
