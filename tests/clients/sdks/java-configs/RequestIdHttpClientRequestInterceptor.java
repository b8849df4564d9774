package com.alibaba.nacos.client.remote;

import com.alibaba.nacos.common.http.client.HttpClientRequestInterceptor;
import com.alibaba.nacos.common.http.client.response.HttpClientResponse;
import com.alibaba.nacos.common.model.RequestHttpEntity;
import java.net.URI;

/**
 * Replaces the only class that the client 3.3.0 needs and older modules lack, see pom.xml. It leaves
 * requests over HTTP as they are.
 */
public class RequestIdHttpClientRequestInterceptor implements HttpClientRequestInterceptor {
  @Override
  public boolean isIntercept(URI uri, String method, RequestHttpEntity entity) {
    return false;
  }

  @Override
  public HttpClientResponse intercept() {
    throw new UnsupportedOperationException();
  }
}
