package api

func (h *handler) memberRoutes() []route { return nil }
