#pragma once

#include <cstddef>
#include <cstdint>
#include <stdexcept>
#include <string>
#include <tuple>
#include <type_traits>
#include <typeinfo>
#include <utility>

#include <caf/all.hpp>

namespace nacre {

/// Allows all types of this namespace in messages without serialization, because messages never
/// leave the process and share only immutable values. Never called: the templates below find it
/// through the namespace of the argument.
template <class T>
void stays_in_process(const T&);

} // namespace nacre

template <class T>
  requires requires(const T& x) { stays_in_process(x); }
struct caf::allowed_unsafe_message_type<T> : std::true_type {};

/// How CAF stores messages of these types. Its general version can also convert them to bytes and
/// text, which the compiler would repeat in each file that sends a message.
template <class Base, class T>
  requires requires(const T& x) { stays_in_process(x); }
class caf::detail::tuple_vals_impl<Base, T> : public Base {
public:
  template <class... Args>
  tuple_vals_impl(Args&&... args) : data_(std::forward<Args>(args)...) {}

  std::tuple<T>& data() { return data_; }
  const std::tuple<T>& data() const { return data_; }

  std::size_t size() const noexcept override { return 1; }
  const void* get(std::size_t) const noexcept override { return &std::get<0>(data_); }
  void* get_mutable(std::size_t) override { return &std::get<0>(data_); }
  std::uint32_t type_token() const noexcept override { return make_type_token<T>(); }
  rtti_pair type(std::size_t) const noexcept override { return make_rtti_pair<T>(); }

  using Base::copy;
  type_erased_value_ptr copy(std::size_t) const override { unsupported(); }
  std::string stringify(std::size_t) const override { return typeid(T).name(); }
  error load(std::size_t, deserializer&) override { unsupported(); }
  error save(std::size_t, serializer&) const override { unsupported(); }

private:
  [[noreturn]] static void unsupported() { throw std::logic_error("a message was serialized"); }

  std::tuple<T> data_;
};
