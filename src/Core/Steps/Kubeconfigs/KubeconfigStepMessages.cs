namespace ClusterPanel.Core.Steps;

/// <summary>What the steps say that give and take the rights of kubeconfigs.</summary>
internal static class KubeconfigStepMessages
{
    private static readonly MessageCatalog Texts = new(nameof(KubeconfigStepMessages));

    public static Message ReplaceAdminTitle => Texts.Get();

    public static Message RevokeAdmin(string cluster) => Texts.Get([cluster]);

    public static Message OtherAuthorizer => Texts.Get();

    public static Message OldAdminRefused => Texts.Get();

    public static Message AskAsOldAdmin => Texts.Get();

    public static Message VerifyTitle => Texts.Get();

    public static Message RemoveAtSource(IEnumerable<string> paths) => Texts.Get([paths]);

    public static Message BindingsRemain => Texts.Get();

    public static Message EditsInput => Texts.Get();

    public static Message EditBindings => Texts.Get();

    public static Message PathInput => Texts.Get();

    public static Message ListBindings => Texts.Get();

    public static Message UnbindTitle => Texts.Get();

    public static Message NeverRevoked => Texts.Get();

    public static Message WebhookIsDown => Texts.Get();

    public static Message BindingAccepted => Texts.Get();

    public static Message KeepKubeletAccess => Texts.Get();

    public static Message AdmitInput => Texts.Get();

    public static Message Admit => Texts.Get();

    public static Message ReadAuthority => Texts.Get();

    public static Message AdmitTitle => Texts.Get();
}
