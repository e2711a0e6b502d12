// The result and parameter types of a function or lambda.
#pragma once

namespace orrery::detail {

template <class Result, class... Parameters>
struct Signature {};

template <class Result, class... Parameters>
Signature<Result, Parameters...> signature_of(Result (*)(Parameters...));
template <class Class, class Result, class... Parameters>
Signature<Result, Parameters...> signature_of(Result (Class::*)(Parameters...));
template <class Class, class Result, class... Parameters>
Signature<Result, Parameters...> signature_of(Result (Class::*)(Parameters...) const);
template <class Lambda>
auto signature_of(const Lambda&) -> decltype(signature_of(&Lambda::operator()));

/// False for a lambda with an `auto` parameter.
template <class F>
concept HasSignature = requires(F function) {
  signature_of(function);
};

}  // namespace orrery::detail
