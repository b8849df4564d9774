#include "http/server/api_call.hpp"

namespace nacre {

dialect api_call::speaks() const {
  switch (style) {
    case api_style::naming:
    case api_style::result:
      return dialect::result;
    case api_style::rest_result:
      return dialect::rest_result;
    default:
      return dialect::text;
  }
}

} // namespace nacre
