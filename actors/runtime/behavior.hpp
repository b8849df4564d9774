#pragma once

#include <string_view>
#include <type_traits>
#include <typeinfo>

#include <caf/all.hpp>

#include "actors/runtime/runtime_context.hpp"
#include "actors/runtime/status_of.hpp"

namespace nacre {

/// A message may declare a second name for operators as the constant `event`. Null if it has none.
template <class Message>
constexpr const char* event_of() {
  if constexpr (requires { std::string_view(Message::event); })
    return Message::event;
  return nullptr;
}

template <class State, class Message>
inline const message_type type_of_message{kind_of<State>, typeid(Message), event_of<Message>()};

/// Reports that a message blocked a thread that other actors need. Leaves out the actor's key,
/// because all users can see stalls.
inline void report_stall(runtime_context& runtime, const message_type& x,
                         std::chrono::nanoseconds lasted) {
  runtime.stalls.note(x.kind.name + (" with " + x.name()),
                      std::chrono::duration_cast<milliseconds>(lasted), runtime.clock.wall());
}

/// The behaviour of every actor: passes each message of the actor's interface to the overload of
/// `on` in its state that takes this message. Only stores two pointers, while CAF's own
/// behaviours store an object per message: a node may have a hundred thousand services and
/// connections.
template <class Self>
class interface_behavior : public caf::detail::behavior_impl {
public:
  /// @param runtime the actor's state keeps it alive
  interface_behavior(Self* self, runtime_context& runtime) : self_(self), runtime_(runtime) {}

  using behavior_impl::invoke;

  caf::match_case::result invoke(caf::detail::invoke_result_visitor& answer,
                                 caf::type_erased_tuple& content) override {
    return invoke_first(answer, content, typename Self::signatures());
  }

private:
  template <class... Lines>
  caf::match_case::result invoke_first(caf::detail::invoke_result_visitor& answer,
                                       caf::type_erased_tuple& content,
                                       caf::detail::type_list<Lines...>) {
    bool found = (try_line(answer, content, Lines()) || ...);
    return found ? caf::match_case::match : caf::match_case::no_match;
  }

  /// Handles `content` if it is the `Message` of this line of the interface.
  template <class Message, class Answer>
  bool try_line(caf::detail::invoke_result_visitor& answer, caf::type_erased_tuple& content,
                caf::typed_mpi<caf::detail::type_list<Message>, caf::output_tuple<Answer>>) {
    if (!content.match_elements<Message>())
      return false;
    auto& message = *static_cast<Message*>(const_cast<void*>(content.get(0)));
    if constexpr (std::is_same_v<Message, status_request>) {
      auto status = status_of(self_, message);
      answer.visit(status);
    } else {
      // Such a handler moves data out of the message, which other actors may still read.
      if constexpr (!requires(const Message& x) { self_->state.on(x); })
        if (content.shared()) {
          auto copy = message;
          handle<Answer>(answer, copy);
          return true;
        }
      handle<Answer>(answer, message);
    }
    return true;
  }

  template <class Answer, class Message>
  void handle(caf::detail::invoke_result_visitor& answer, Message& message) {
    using state_type = std::decay_t<decltype(self_->state)>;
    if constexpr (requires { state_type::is_unmetered; }) {
      run_handler<Answer>(answer, message);
    } else {
      auto& type = type_of_message<state_type, Message>;
      std::chrono::nanoseconds lasted{};
      {
        message_meter::measurement running(runtime_.messages, type, self_->id(), lasted);
        ++self_->state.handled;
        run_handler<Answer>(answer, message);
      }
      if constexpr (!requires { state_type::has_own_thread; })
        if (lasted >= stall_log::threshold)
          report_stall(runtime_, type, lasted);
    }
  }

  template <class Answer, class Message>
  void run_handler(caf::detail::invoke_result_visitor& answer, Message& message) {
    if constexpr (std::is_void_v<Answer>) {
      self_->state.on(message);
      caf::unit_t done;
      answer.visit(done);
    } else {
      caf::result<Answer> result = self_->state.on(message);
      answer.visit(result);
    }
  }

  Self* self_;
  runtime_context& runtime_;
};

} // namespace nacre
