// The drawing functions of the views, one per file; each file begins by describing its diagram. all_views.cpp lists
// them. Each throws std::invalid_argument, worded for users, if the run has nothing for it to show.
#pragma once

#include <vector>

#include "tools/render/diagrams/view.hpp"

namespace orrery::diagrams {

[[nodiscard]] std::vector<Figure> draw_space_time(const Recording& recording, const ViewOptions& options);
[[nodiscard]] std::vector<Figure> draw_requests(const Recording& recording, const ViewOptions& options);
[[nodiscard]] std::vector<Figure> draw_sequence(const Recording& recording, const ViewOptions& options);
[[nodiscard]] std::vector<Figure> draw_past(const Recording& recording, const ViewOptions& options);
[[nodiscard]] std::vector<Figure> draw_cone(const Recording& recording, const ViewOptions& options);
[[nodiscard]] std::vector<Figure> draw_storyboard(const Recording& recording, const ViewOptions& options);
[[nodiscard]] std::vector<Figure> draw_log(const Recording& recording, const ViewOptions& options);
[[nodiscard]] std::vector<Figure> draw_timeline(const Recording& recording, const ViewOptions& options);
[[nodiscard]] std::vector<Figure> draw_lock(const Recording& recording, const ViewOptions& options);
[[nodiscard]] std::vector<Figure> draw_load(const Recording& recording, const ViewOptions& options);
[[nodiscard]] std::vector<Figure> draw_performance(const Recording& recording, const ViewOptions& options);
[[nodiscard]] std::vector<Figure> draw_metrics(const Recording& recording, const ViewOptions& options);
[[nodiscard]] std::vector<Figure> draw_waits(const Recording& recording, const ViewOptions& options);
[[nodiscard]] std::vector<Figure> draw_membership(const Recording& recording, const ViewOptions& options);
[[nodiscard]] std::vector<Figure> draw_failover(const Recording& recording, const ViewOptions& options);
[[nodiscard]] std::vector<Figure> draw_history(const Recording& recording, const ViewOptions& options);
[[nodiscard]] std::vector<Figure> draw_states(const Recording& recording, const ViewOptions& options);
[[nodiscard]] std::vector<Figure> draw_links(const Recording& recording, const ViewOptions& options);
[[nodiscard]] std::vector<Figure> draw_ring(const Recording& recording, const ViewOptions& options);

// One run, with scales that also cover the other.
[[nodiscard]] std::vector<Figure> draw_performance_beside(const Recording& recording, const Recording& other,
                                                          const ViewOptions& options);

[[nodiscard]] std::vector<Figure> draw_divergence(const Recording& a, const Recording& b, const ViewOptions& options);

[[nodiscard]] std::vector<Figure> plot_sweep(const SweepResults& results, const ViewOptions& options);
[[nodiscard]] std::vector<Figure> plot_cdf(const SweepResults& results, const ViewOptions& options);

}  // namespace orrery::diagrams
