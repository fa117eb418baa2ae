plugins {
    kotlin("jvm") version "2.5.0"
}

repositories {
    exclusiveContent {
        forRepository { mavenLocal() }
        filter { includeGroup("dev.akkad") }
    }
    mavenCentral()
}

dependencies {
    implementation("io.etcd:jetcd-core:0.8.7")
    testImplementation("dev.akkad:akkad-embed:${property("akkad.version")}")
    testImplementation("org.junit.jupiter:junit-jupiter:5.14.5")
    testRuntimeOnly("org.junit.platform:junit-platform-launcher")
}

tasks.test {
    useJUnitPlatform()
    testLogging.events("passed", "failed")
}
