package process

// Fact is a step of a part that the part's own properties speak of, such as a vote. A Fact must be
// comparable, so values in it are strings.
type Fact interface {
	// String is the form of the fact in traces, such as "votes(L1,2.p1.1)".
	String() string
	// Judge returns a judge that has seen nothing. A run has one judge of each type. With nil, the fact
	// is only traced.
	Judge() Judge
}

// Judge checks properties on the facts of all processes. Its state is a function of the facts, in fields.
// A search compares that state, so it should not depend on their order.
type Judge interface {
	// See takes the next fact, of process p. It calls fail with the name of each property that falls.
	See(p ID, f Fact, fail func(property, format string, args ...any))
}

// NamingJudge is a Judge that tells a verdict which of its checks have run. Once any other judge has seen a
// fact, a verdict lists all of Variant.Properties.
type NamingJudge interface {
	Judge
	// Checks names the properties that See checks for a fact.
	Checks(f Fact) []string
}

// Witness takes the facts of one process to their judges. It is nil on real hosts.
type Witness func(f Fact)

// Note hands a fact to the witness, if there is one.
func (w Witness) Note(f Fact) {
	if w != nil {
		w(f)
	}
}
