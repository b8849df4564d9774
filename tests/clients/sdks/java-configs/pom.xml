<?xml version="1.0" encoding="UTF-8"?>
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>nacre</groupId>
  <artifactId>interop-configs</artifactId>
  <version>1</version>

  <properties>
    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- Both are set by the caller; nothing is built inside the source tree. -->
    <nacos.client.version>3.1.1</nacos.client.version>
    <interop.build>${java.io.tmpdir}/nacre-interop-java-configs</interop.build>
    <!-- The modules for addresses, logins and logs. -->
    <nacos.modules.version>${nacos.client.version}</nacos.modules.version>
  </properties>

  <profiles>
    <!-- The modules of 3.3.2 could not be resolved. -->
    <profile>
      <id>with-earlier-modules</id>
      <activation>
        <property>
          <name>nacos.client.version</name>
          <value>3.3.2</value>
        </property>
      </activation>
      <properties>
        <nacos.modules.version>3.3.1</nacos.modules.version>
      </properties>
    </profile>
  </profiles>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>com.alibaba.nacos</groupId>
        <artifactId>nacos-client-basic</artifactId>
        <version>${nacos.modules.version}</version>
      </dependency>
      <dependency>
        <groupId>com.alibaba.nacos</groupId>
        <artifactId>nacos-encryption-plugin</artifactId>
        <version>${nacos.modules.version}</version>
      </dependency>
      <dependency>
        <groupId>com.alibaba.nacos</groupId>
        <artifactId>nacos-log4j2-adapter</artifactId>
        <version>${nacos.modules.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency>
      <groupId>com.alibaba.nacos</groupId>
      <artifactId>nacos-client</artifactId>
      <version>${nacos.client.version}</version>
    </dependency>
    <!-- The client tells by its log that it got 304. -->
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-jdk14</artifactId>
      <version>2.0.20</version>
    </dependency>
  </dependencies>

  <build>
    <directory>${interop.build}</directory>
    <sourceDirectory>${project.basedir}</sourceDirectory>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-compiler-plugin</artifactId>
        <version>3.16.0</version>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
      </plugin>
    </plugins>
  </build>
</project>
