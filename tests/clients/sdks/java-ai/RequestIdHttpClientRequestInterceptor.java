package com.alibaba.nacos.client.remote;

import com.alibaba.nacos.common.http.client.HttpClientRequestInterceptor;
import com.alibaba.nacos.common.http.client.response.HttpClientResponse;
import com.alibaba.nacos.common.model.RequestHttpEntity;
import java.net.URI;

/**
 * Does nothing. The client 3.3.0 needs a class with this name, which the older modules of
 * java-configs/pom.xml lack.
 */
public class RequestIdHttpClientRequestInterceptor implements HttpClientRequestInterceptor {
  @Override
  public boolean isIntercept(URI uri, String method, RequestHttpEntity request) {
    return false;
  }

  @Override
  public HttpClientResponse intercept() {
    return null;
  }
}
