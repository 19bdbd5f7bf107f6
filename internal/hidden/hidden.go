package hidden

// Field is embedded in a struct under an unexported alias. It adds no name to the struct's API.
type Field[T any] struct{ value T }

func (f *Field[T]) field() *T { return &f.value }

// Holder is a pointer to a struct that embeds a Field.
type Holder[T any] interface{ field() *T }

// Get returns the value of the field.
func Get[T any](h Holder[T]) T { return *h.field() }

// Set changes the value of the field.
func Set[T any](h Holder[T], value T) { *h.field() = value }
