// One lambda of a property, with its type erased. The types of its parameters say what it is given:
//
//     const Cluster&   the whole system
//     const T&, or T   a value that a node has observed; the lambda then runs only for those
//     S&               the property's own state, which all of its lambdas share
#pragma once

#include <functional>
#include <type_traits>
#include <utility>

#include "algorithms/node/signature.hpp"
#include "algorithms/node/used_types.hpp"
#include "sim/property/cluster.hpp"

namespace orrery::detail {

struct Clause {
  std::function<bool(const Cluster& cluster, const void* observed, void* state)> call{};
  const Type* observed = nullptr;    ///< null: it runs after every event
  const StateType* state = nullptr;  ///< null: it takes none
  bool reads_cluster = false;
  bool has_verdict = false;           ///< it returns bool; otherwise it only updates the state
  bool has_mutable_captures = false;  ///< they may change, and cannot be compared
};

template <class Parameter>
concept ClusterParameter = std::same_as<std::remove_cvref_t<Parameter>, Cluster>;
template <class Parameter>
concept StateParameter = !ClusterParameter<Parameter> && std::is_lvalue_reference_v<Parameter> &&
                         !std::is_const_v<std::remove_reference_t<Parameter>>;
template <class Parameter>
concept ObservedParameter = !ClusterParameter<Parameter> && !StateParameter<Parameter>;

template <class Parameter>
auto& argument_for(const Cluster& cluster, const void* observed, void* state) {
  if constexpr (ClusterParameter<Parameter>)
    return cluster;
  else if constexpr (StateParameter<Parameter>)
    return *static_cast<std::remove_cvref_t<Parameter>*>(state);
  else
    return *static_cast<const std::remove_cvref_t<Parameter>*>(observed);
}

template <class Parameter>
void add_parameter(Clause& clause) {
  if constexpr (ClusterParameter<Parameter>)
    clause.reads_cluster = true;
  else if constexpr (StateParameter<Parameter>)
    clause.state = state_type<std::remove_cvref_t<Parameter>>;
  else
    clause.observed = used_type<Use::observed, std::remove_cvref_t<Parameter>>();
}

template <class F, class Result, class... Parameters>
Clause clause_of(F function, Signature<Result, Parameters...>) {
  static_assert(std::is_void_v<Result> || std::is_same_v<Result, bool>, "a property's lambda returns bool or nothing");
  static_assert(
      (0 + ... + int{ObservedParameter<Parameters>}) <= 1 && (0 + ... + int{StateParameter<Parameters>}) <= 1,
      "a property's lambda takes at most one observed value, as `const T&`, and one state, as `S&` without const");
  // A reference member is what keeps a closure of plain values from having standard layout.
  static_assert(std::is_standard_layout_v<F> || !std::is_trivially_copy_constructible_v<F>,
                "a property must not capture by reference, because all runs would share the variable: add a parameter "
                "such as `std::set<int>& seen`");
  // Other captures, such as a std::function, can change even in a lambda that is not `mutable`.
  constexpr bool is_constant =
      std::is_trivially_copy_constructible_v<F> && std::is_invocable_v<const F&, Parameters...>;
  Clause clause{.has_verdict = !std::is_void_v<Result>, .has_mutable_captures = !std::is_empty_v<F> && !is_constant};
  (add_parameter<Parameters>(clause), ...);
  clause.call = [own = std::move(function)]([[maybe_unused]] const Cluster& cluster,
                                            [[maybe_unused]] const void* observed,
                                            [[maybe_unused]] void* state) mutable -> bool {
    if constexpr (std::is_void_v<Result>) {
      own(argument_for<Parameters>(cluster, observed, state)...);
      return true;
    } else {
      return own(argument_for<Parameters>(cluster, observed, state)...);
    }
  };
  return clause;
}

template <class F>
Clause clause_of(F function) {
  static_assert(HasSignature<F>, "a property is a lambda or function whose parameters have types, not `auto`");
  if constexpr (HasSignature<F>) return clause_of(std::move(function), decltype(signature_of(std::declval<F>()))());
  return {};
}

}  // namespace orrery::detail
