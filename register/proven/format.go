package proven

// Format is the version of the records and of all signed statements, those of package tob included. A real
// host stores it in its directory, and compares it with its peers. Any change needs another Format.
const Format = 1
