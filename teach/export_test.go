package teach

// Terms is terms, for tests.
var Terms = terms
