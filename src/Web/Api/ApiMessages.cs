using ClusterPanel.Core;
using ClusterPanel.Web.Api.Contracts;

namespace ClusterPanel.Web.Api;

internal static class ApiMessages
{
    private static readonly MessageCatalog Texts = new(nameof(ApiMessages));

    public static Message AccountChangeEmpty => Texts.Get();

    public static Message RoleUnknown(IEnumerable<string> roles) => Texts.Get([roles]);

    public static Message NotUtf8 => Texts.Get();
    public static Message FieldInvalid => Texts.Get();
    public static Message RequestInvalid => Texts.Get();
    public static Message TokenMissing => Texts.Get();
    public static Message Forbidden => Texts.Get();
    public static Message NotFound => Texts.Get();
    public static Message MethodNotAllowed => Texts.Get();
    public static Message Conflict => Texts.Get();

    public static Message BodyTooLarge(int maximumBody) => Texts.Get([maximumBody]);

    public static Message NotJson => Texts.Get();
    public static Message TooManyAttempts => Texts.Get();
    public static Message HostUnreachable => Texts.Get();
    public static Message RequestFailed => Texts.Get();

    public static Message ConfirmationMissing(string cluster) => Texts.Get([cluster]);

    public static Message NamesMissing => Texts.Get();

    public static Message AddressMissing(string field) => Texts.Get([field]);

    public static Message QuotaMissing => Texts.Get();
    public static Message NewHostMissing => Texts.Get();
    public static Message PackageNotFound => Texts.Get();

    public static Message PackageUnknown(string name) => Texts.Get([name]);

    public static Message HostsNotReadYet => Texts.Get();
    public static Message ClusterNotReady => Texts.Get();

    public static Message ClusterReset(string cluster) => Texts.Get([cluster]);

    public static Message ClusterNotFound => Texts.Get();
    public static Message ClusterIdMissing => Texts.Get();

    public static Message HashMissing => Texts.Get();

    public static Message RecoverEtcd(string survivor, Guid cluster) => Texts.Get([survivor, cluster]);

    public static Message ChannelKindMissing(IEnumerable<string> kinds) => Texts.Get([kinds]);

    public static Message CredentialKindMissing(string kinds) => Texts.Get([kinds]);

    public static Message CredentialNotFound => Texts.Get();

    public static Message CredentialKindChanged(CredentialKind kind) => Texts.Get([kind]);

    public static Message HostNotInDeployment(string name) => Texts.Get([name]);

    public static Message DeploymentNotFound => Texts.Get();

    public static Message HostNotFound => Texts.Get();
    public static Message FingerprintMissing => Texts.Get();
    public static Message FixMissing => Texts.Get();

    public static Message IdempotencyKeyInvalid(string header, int maxKeyLength) => Texts.Get([header, maxKeyLength]);

    public static Message IdempotencyKeyReused => Texts.Get();
    public static Message IdempotencyKeyBusy => Texts.Get();
    public static Message ContentRangeInvalid => Texts.Get();
    public static Message TransferInvalid => Texts.Get();
    public static Message MirrorsMissing => Texts.Get();
    public static Message PackageManifestNotFound => Texts.Get();
    public static Message SkipInvalid => Texts.Get();

    public static Message TakeInvalid(int maxItems) => Texts.Get([maxItems]);

    public static Message TokenInvalid => Texts.Get();
    public static Message ValueOutOfRange => Texts.Get();
    public static Message FieldUnknown => Texts.Get();
    public static Message FieldRepeated => Texts.Get();
    public static Message ValueNotAllowed => Texts.Get();

    public static Message JsonInvalid(long? lineNumber, long? bytePositionInLine) => Texts.Get([lineNumber, bytePositionInLine]);

    public static Message BodyMissing => Texts.Get();

    public static Message NullInList => Texts.Get();

    public static Message ContentTwice => Texts.Get();

    public static Message BackupUnknown => Texts.Get();

    public static Message FileOrApply => Texts.Get();

    public static Message KubernetesRoleUnknown(string roles) => Texts.Get([roles]);

    public static Message UploadIdMissing => Texts.Get();

    public static Message EnabledMissing => Texts.Get();
}
