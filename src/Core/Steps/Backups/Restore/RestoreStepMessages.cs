namespace ClusterPanel.Core.Steps;

/// <summary>What the steps of a restore say.</summary>
internal static class RestoreStepMessages
{
    private static readonly MessageCatalog Texts = new(nameof(RestoreStepMessages));

    public static Message TakeOverNodeTitle => Texts.Get();

    public static Message PrepareRestoredDataTitle => Texts.Get();

    public static Message CheckPrepared => Texts.Get();

    public static Message PrepareData => Texts.Get();

    public static Message TokenAndRevision => Texts.Get();

    public static Message StopForRestoreTitle => Texts.Get();

    public static Message CheckStopped => Texts.Get();

    public static Message StopControlPlane(string folder) => Texts.Get([folder]);

    public static Message BuildMasterTitle => Texts.Get();

    public static Message WriteKeysOfBackup => Texts.Get();

    public static Message BuildControlPlane => Texts.Get();

    public static Message StartRestoredTitle => Texts.Get();

    public static Message StartControlPlane => Texts.Get();

    public static Message TidyEtcd => Texts.Get();

    public static Message RestartKubeletTitle => Texts.Get();

    public static Message RestartKubelet => Texts.Get();

    public static Message RenewPodAddressesTitle => Texts.Get();

    public static Message RenewPodAddresses => Texts.Get();

    public static Message ReconcileRestoredTitle => Texts.Get();

    public static Message ForgetNodes => Texts.Get();

    public static Message RestartSystemPods => Texts.Get();

    public static Message WriteFilesOfBackupTitle => Texts.Get();

    public static Message MakeFolders => Texts.Get();

    public static Message MountedFolders => Texts.Get();

    public static Message WriteFileOfBackup => Texts.Get();

    public static Message BindKubeconfigsTitle => Texts.Get();

    public static Message BindKubeconfigs => Texts.Get();

    public static Message ValidKubeconfigs => Texts.Get();

    public static Message CopyImagesOfNodesTitle => Texts.Get();

    public static Message HasAllImages => Texts.Get();

    public static Message ImagesNotCopied(IEnumerable<string> images) => Texts.Get([images]);
}
